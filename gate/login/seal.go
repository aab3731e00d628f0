package login

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"encoding/base64"
	"encoding/json"
	"errors"
	"sync"
	"time"
)

// keyLife is how long the session key is cached, so that unauthenticated clients cause few requests to the API server.
const keyLife = 10 * time.Second

// keyTimeout is how long requests wait for an API server that does not respond.
const keyTimeout = 3 * time.Second

// A use is the purpose for which a session is sealed (encrypted). A session that was sealed for one use cannot be opened for another. A
// ticket cannot be opened as a session at all.
type use string

const (
	inTerminal use = "terminal"
	inCookie   use = "cookie"
	inLink     use = "link"

	inAuthorizationCode use = "agent code"
	inAccessToken       use = "agent access"
	inRefreshToken      use = "agent refresh"
)

// inConsent and inApproval return the [use] values that bind a coding agent's authorization request to a browser's session, before and
// after the user has approved the request.
func inConsent(session string) use  { return use("agent consent " + session) }
func inApproval(session string) use { return use("agent approval " + session) }

// inCode returns the [use] value that binds an invited user's code to the terminal that has the challenge's verifier.
func inCode(challenge string) use { return use("code " + challenge) }

// ErrNoKey means that the Secret with the session key does not exist.
var ErrNoKey = errors.New("provider-runtime has not created the session key")

// A sealer encrypts sessions with the platform's session key.
type sealer struct {
	platform Platform

	mu     sync.Mutex
	cipher cipher.AEAD
	err    error
	read   time.Time
}

func (s *sealer) seal(ctx context.Context, u use, what session) (string, error) {
	c, err := s.current(ctx, true)
	if err != nil {
		return "", err
	}
	plain, err := json.Marshal(what)
	return base64.RawURLEncoding.EncodeToString(c.Seal(nil, nil, plain, []byte(u))), err //nolint:gosec // Seal generates the nonce.
}

// open decrypts a session. It returns errSessionEnded for any text that this platform has not sealed for the given use.
func (s *sealer) open(ctx context.Context, u use, text string) (what session, _ error) {
	c, err := s.current(ctx, false)
	if err != nil {
		return what, err
	}
	sealed, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil {
		return what, errSessionEnded
	}
	plain, err := c.Open(nil, nil, sealed, []byte(u))
	if err != nil || json.Unmarshal(plain, &what) != nil {
		return session{}, errSessionEnded
	}
	return what, nil
}

// current returns the cipher for the session key. If fresh is true, it reads the key immediately instead of using the cache; only an
// authenticated user can cause that. While the API server is unavailable, current keeps using the last key. It drops a key that was
// deleted, because deleting the key is how an operator revokes all sessions.
func (s *sealer) current(ctx context.Context, fresh bool) (cipher.AEAD, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if age := time.Since(s.read); fresh || age > keyLife || s.cipher == nil && age > time.Second {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), keyTimeout) // Ignore cancellation: other requests also wait for this result.
		defer cancel()
		next, err := s.load(ctx)
		if err == nil || errors.Is(err, ErrNoKey) {
			s.cipher = next
		}
		s.err = err
		s.read = time.Now()
	}
	if s.cipher == nil {
		return nil, unavailable(s.err)
	}
	return s.cipher, nil
}

func (s *sealer) load(ctx context.Context) (cipher.AEAD, error) {
	key, err := s.platform.SessionKey(ctx)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}
