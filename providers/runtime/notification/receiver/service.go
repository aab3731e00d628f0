package receiver

import (
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/nicholas-fedor/shoutrrr/pkg/router"
	"github.com/nicholas-fedor/shoutrrr/pkg/services/chat/matrix"
	"github.com/nicholas-fedor/shoutrrr/pkg/types"
)

// The schemes that need special handling.
const (
	mailScheme     = "smtp"
	discordScheme  = "discord"
	matrixScheme   = "matrix"
	telegramScheme = "telegram"
	// loggerScheme names a service that only writes to a log, so nobody would get its messages.
	loggerScheme = "logger"
)

func isService(u *url.URL) bool {
	service, _, _ := strings.Cut(u.Scheme, "+")
	_, err := (&router.ServiceRouter{}).NewService(service)
	return err == nil && service != loggerScheme
}

// sendToService delivers a message with Shoutrrr. Its services take no context, but the recorder cancels their requests, and MQTT has its own
// timeout.
func sendToService(ctx context.Context, to *url.URL, message string) error {
	results := &recorder{ctx: ctx}
	return results.evaluate(to.Scheme, callService(to, message, &http.Client{Transport: results}))
}

func callService(to *url.URL, message string, client *http.Client) (failure *DeliveryError) {
	defer func() {
		if recover() != nil { // Some services panic on an incomplete URL.
			failure = &DeliveryError{cause: invalidOptions}
		}
	}()
	service, err := initService(to, client)
	if err != nil {
		return describe(err, invalidOptions)
	}
	params := types.Params{}
	if to.Scheme == discordScheme {
		params["splitlines"] = "no" // Otherwise Shoutrrr overwrites the first ten lines with the later ones.
	}
	if err := service.Send(message, &params); err != nil {
		return describe(err, notAccepted)
	}
	return nil
}

func initService(to *url.URL, client *http.Client) (types.Service, error) {
	if to.Scheme == matrixScheme { // Matrix signs in during the initialization, and the router sets the client only afterwards.
		service := &matrix.Service{}
		service.SetHTTPClient(client)
		return service, service.Initialize(to, nil)
	}
	services, err := router.NewWithOptions(nil, types.SenderOptions{HTTPClient: client})
	if err != nil {
		return nil, err
	}
	return services.Locate(to.String())
}

// evaluate returns the result of a delivery. reported is the failure that the service has returned, or nil.
func (r *recorder) evaluate(scheme string, reported *DeliveryError) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	arrived := slices.ContainsFunc(r.accepted, func(e exchange) bool { return e.confirms(scheme) })
	switch {
	case r.failure != nil:
		r.failure.MayHaveArrived = r.failure.MayHaveArrived || arrived
		return r.failure
	case reported != nil:
		return reported
	case !arrived && scheme == matrixScheme:
		return &DeliveryError{cause: "the Matrix user has joined no room, and the URL names none"}
	case !arrived && scheme == telegramScheme:
		return &DeliveryError{cause: notAccepted}
	default:
		return nil
	}
}

// confirms reports whether a successful request has delivered the message.
func (e exchange) confirms(scheme string) bool {
	switch scheme {
	case matrixScheme: // The other requests sign in, and list or join rooms.
		return e.method == http.MethodPut
	case telegramScheme: // Shoutrrr also accepts the page of a proxy that blocks Telegram.
		ok := okField(e.response)
		return ok != nil && *ok
	default:
		return true
	}
}
