package webui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"strconv"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/draft"
)

// admissionTimeout leaves a part of actionTimeout for the change itself.
const admissionTimeout = actionTimeout * 2 / 5

var createForm = &formKind{Name: "create", Label: "Create", Busy: "Creating…", load: suggestSize, submit: submitCreate}

// suggestSize fills in a small size, because a claim without a size gets the tenant's largest.
func suggestSize(_ context.Context, _ *client.Client, f *form) error {
	if len(f.values) == 0 {
		const gibibyte = 1 << 30
		largest := cmp.Or(f.largest, &steading.Resources{})
		f.values = url.Values{
			"cpu":     {amountWithin(1, largest.CPU, 1)},
			"memory":  {amountWithin(1, largest.Memory, gibibyte)},
			"storage": {amountWithin(5, largest.Storage, gibibyte)},
		}
	}
	return nil
}

// amountWithin returns the input for an amount of units, lowered to the limit unless the limit is zero.
func amountWithin(amount float64, limit resource.Quantity, unit int64) string {
	if !limit.IsZero() {
		amount = min(amount, float64(limit.MilliValue()/unit)/1000) // The form accepts three decimal places.
	}
	return strconv.FormatFloat(amount, 'f', -1, 64)
}

func submitCreate(ctx context.Context, c *client.Client, f *form) (string, error) {
	spec, err := f.spec()
	if err != nil {
		return "", err
	}
	e := f.newEnvironment(spec)
	if err := checkNew(ctx, c, e); err != nil {
		return "", err
	}
	return e.Name, c.CreateEnvironment(ctx, e, client.DryRunNone)
}

func (f *form) newEnvironment(spec steading.EnvironmentSpec) *steading.Environment {
	return &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: names.TenantNamespace(f.Tenant), Name: f.Value("name")}, Spec: spec}
}

// spec converts the input to a spec, which the API server validates.
func (f *form) spec() (steading.EnvironmentSpec, error) {
	size := &steading.Resources{}
	spec := steading.EnvironmentSpec{Type: steading.TypeRuntime, Runtime: &steading.Runtime{Image: f.Value("image")}, Size: size}
	if spec.Runtime.Image == "" {
		return spec, errors.New("the image is missing: enter an image such as node:22")
	}
	if repository := f.Value("repository"); repository != "" {
		spec.Repository = &steading.Repository{URL: repository}
	}
	if text := f.Value("port"); text != "" {
		port, err := strconv.ParseUint(text, 10, 16)
		if err != nil || port == 0 {
			return spec, errors.New("the port must be a number from 1 to 65535")
		}
		spec.Runtime.Ports = []steading.Port{{Name: "web", Port: int32(port)}}
	}
	return spec, cmp.Or(f.readAmount(&size.CPU, "cpu", ""), f.readAmount(&size.Memory, "memory", "Gi"), f.readAmount(&size.Storage, "storage", "Gi"))
}

// decimal excludes exponents, because a quantity with a large exponent takes unbounded time to parse.
var decimal = regexp.MustCompile(`^[0-9]{0,6}[.]?[0-9]{1,3}$`)

func (f *form) readAmount(to *resource.Quantity, field, unit string) error {
	text := f.Value(field)
	if !decimal.MatchString(text) {
		return fmt.Errorf("the amount of %s must be a number, such as 2 or 0.5", field)
	}
	*to = resource.MustParse(text + unit)
	if unit != "" { // Round to whole mebibytes, because 0.3Gi is not a whole number of bytes.
		*to = *resource.NewQuantity(to.Value()>>20<<20, resource.BinarySI)
	}
	return nil
}

// checkNew returns the reason why the API server or admission would refuse a new environment. Checking first leaves no refused claim
// behind, and does not pause the source of a clone for a backup that would not be used.
func checkNew(ctx context.Context, c *client.Client, e *steading.Environment) error {
	if len(validation.IsDNS1123Label(e.Name)) > 0 {
		return errors.New("the name is not valid: use lower-case letters, digits and hyphens, as in my-shop")
	}
	switch err := c.CreateEnvironment(ctx, e, client.DryRunServer); {
	case kerrors.IsAlreadyExists(err):
		return fmt.Errorf("the name %s is taken: choose another name", e.Name)
	case err != nil:
		return err
	}
	waiting, cancel := context.WithTimeout(ctx, admissionTimeout)
	defer cancel()
	switch plan, err := draft.Evaluate(waiting, c, e, 0); {
	case err == nil && !plan.Verdict.Admitted:
		return errors.New(plan.Verdict.Message)
	case waiting.Err() != nil: // A busy platform still accepts the claim, and the environment's page shows the decision later.
		return ctx.Err()
	default:
		return err
	}
}
