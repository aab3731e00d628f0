package compose

import "testing"

func TestHooksAndStoresComeFromTheExtension(t *testing.T) {
	s := translate(t, files{"compose.yaml": `services:
  web:
    image: shop
    x-steading:
      hooks: {afterRestore: [sh, -c, 'move "$$STEADING_NEW_URL"']}
      stores: [{name: uploads, recipe: s3, options: {endpoint: "https://s3.example.org", bucket: uploads}}]`})
	s.want(t, Kept)
	if web := s.Spec.Services[0]; web.Hooks.AfterRestore[2] != `move "$STEADING_NEW_URL"` || len(web.Stores) != 1 || !web.Stores[0].External() {
		t.Errorf("the service is %s", asJSON(t, web))
	}
	s = translate(t, files{".env": "PASSWORD=hunter2", "compose.yaml": `services:
  web: {image: shop, x-steading: {hooks: {afterRestore: [login, "--password=$PASSWORD"]}}}`})
	s.want(t, Refused, "a hook would store a password, or a value that is not in git, in the claim")
}
