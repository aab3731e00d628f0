package v1alpha1

import (
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A Period is a whole number of seconds, minutes, hours or days: 90m, 14d.
// +kubebuilder:validation:XValidation:rule="self.matches('^[1-9][0-9]{0,3}[smhd]$')",message="write one number up to 9999 followed by the unit s, m, h or d, such as 90m or 14d; for no limit, leave the field out"
// +kubebuilder:validation:MaxLength=32
type Period string

var periodUnits = map[byte]time.Duration{'s': time.Second, 'm': time.Minute, 'h': time.Hour, 'd': 24 * time.Hour}

// Duration of the period. It is zero if the period is empty or malformed.
func (p Period) Duration() time.Duration {
	if p == "" {
		return 0
	}
	n, err := strconv.ParseUint(string(p[:len(p)-1]), 10, 16)
	if err != nil {
		return 0
	}
	return time.Duration(n) * periodUnits[p[len(p)-1]]
}

// A Window is a recurring span of time.
type Window struct {
	// Start of the window, as a cron expression: "0 8 * * 1-5", "0 8 * * SAT-SUN" or "@daily". Sunday is 0 or 7.
	// +kubebuilder:validation:XValidation:rule="size(self) >= 9 || self.startsWith('@')",message="write a cron expression, such as '0 8 * * 1-5' for 8:00 from Monday to Friday"
	// +kubebuilder:validation:MaxLength=128
	Start string `json:"start"`
	// DurationSeconds of the window, from a minute to a week.
	// +kubebuilder:validation:Minimum=60
	// +kubebuilder:validation:Maximum=604800
	DurationSeconds int32 `json:"durationSeconds"`
	// TimeZone of start, by its name in the IANA database. Default UTC.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	TimeZone string `json:"timeZone,omitempty"`
}

// A Schedule specifies when an environment runs, and how long it exists.
type Schedule struct {
	// Hours lists the time windows in which the environment runs. Outside these windows it is stopped, unless its annotation
	// steading.dev/awake-until is set to a time in the future. Default: the tenant's default, or else the environment always runs.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Hours []Window `json:"hours,omitempty"`

	// StopAfterIdle stops the environment after this long without a shell, a connection or other activity, such as 2h. The environment
	// starts again at the beginning of its next window in hours, after a change to its workloads, or when the annotation
	// steading.dev/awake-until is set. Default: the tenant's default, or else never.
	// +optional
	StopAfterIdle Period `json:"stopAfterIdle,omitempty"`

	// ExpireAfter deletes the environment's namespace and data when the environment reaches this age, such as 14d. The deletion happens at
	// least a day after status.schedule.expiresAt first announces it. The Environment object remains, with the phase Expired. Default: the
	// tenant's default, or else never.
	// +optional
	ExpireAfter Period `json:"expireAfter,omitempty"`
}

// EnvironmentPolicy contains the operator's settings for all environments of a tenant.
type EnvironmentPolicy struct {
	// Defaults apply to the fields that an environment does not set itself. Default: none.
	// +optional
	Defaults *Schedule `json:"defaults,omitempty"`

	// MaxIdle is the upper limit of spec.stopAfterIdle of an Environment. It applies to environments that set a longer value, or none.
	// Default: no limit.
	// +optional
	MaxIdle Period `json:"maxIdle,omitempty"`

	// MaxAge is the age at which every environment expires at the latest, with a day's notice, even if it has the annotation
	// steading.dev/protected. Default: no limit.
	// +optional
	MaxAge Period `json:"maxAge,omitempty"`

	// WhileStopped specifies how a stopped environment's CPU and memory are counted. Keep: they count toward quota.total. GiveBack: other
	// environments may use them, and a start waits until the quota has room. Default Keep.
	// +optional
	WhileStopped StoppedPolicy `json:"whileStopped,omitempty"`

	// Expose sets who may open the environments' URLs, and whether a request starts an environment. Default: none.
	// +optional
	Expose *ExposePolicy `json:"expose,omitempty"`

	// UpdateWindow is the window of each update policy that has "when: InWindow" and no window of its own. Default: none, and those
	// policies update only on request.
	// +optional
	UpdateWindow *Window `json:"updateWindow,omitempty"`
}

// StoppedPolicy specifies whether a stopped environment counts toward its tenant's CPU and memory quota.
// +kubebuilder:validation:Enum=Keep;GiveBack
type StoppedPolicy string

// Policies for stopped environments.
const (
	StoppedKeep     StoppedPolicy = "Keep"
	StoppedGiveBack StoppedPolicy = "GiveBack"
)

// ScheduleState indicates whether an environment may run now, or why it may not.
// +kubebuilder:validation:Enum=Awake;OutsideHours;Idle;WaitingForRoom;Expired
type ScheduleState string

// States of a schedule.
const (
	ScheduleAwake          ScheduleState = "Awake"
	ScheduleOutsideHours   ScheduleState = "OutsideHours"
	ScheduleIdle           ScheduleState = "Idle"
	ScheduleWaitingForRoom ScheduleState = "WaitingForRoom"
	ScheduleExpired        ScheduleState = "Expired"
)

// ScheduleStatus is the current result of an environment's schedule and its tenant's policy.
type ScheduleStatus struct {
	// State is Awake if the schedule does not override spec.state. OutsideHours, Idle and WaitingForRoom stop the environment. Expired is
	// final.
	State ScheduleState `json:"state"`
	// Since is when the state began.
	Since metav1.Time `json:"since"`
	// Message explains why the environment is not running, and how to start it.
	// +optional
	Message string `json:"message,omitempty"`
	// Problem describes which part of the schedule is invalid. While there is a problem, neither spec.hours nor spec.stopAfterIdle stops
	// the environment.
	// +optional
	Problem string `json:"problem,omitempty"`
	// StopAfterIdle is the effective period, with the tenant's default and limit applied.
	// +optional
	StopAfterIdle Period `json:"stopAfterIdle,omitempty"`
	// ExpiresAt is when the environment's namespace and data are deleted.
	// +optional
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`
	// Expiring is true during the last day before expiresAt.
	// +optional
	Expiring bool `json:"expiring,omitempty"`
	// Overdue is true if the platform missed the previous value of expiresAt by more than an hour, and has announced the expiry again.
	// +optional
	Overdue bool `json:"overdue,omitempty"`
	// Visited is true while a recent request through the gate keeps the environment awake.
	// +optional
	Visited bool `json:"visited,omitempty"`
}

// Is reports whether the schedule is in the given state. It returns false if s is nil.
func (s *ScheduleStatus) Is(state ScheduleState) bool { return s != nil && s.State == state }

// Stops reports whether the schedule keeps the environment from running. It returns false if s is nil.
func (s *ScheduleStatus) Stops() bool { return s != nil && s.State != ScheduleAwake }

// A SignOfUse is a kind of activity that prevents an environment from being stopped as idle.
// +kubebuilder:validation:Enum=Sessions;Connections;CPU;Requests;Jobs
type SignOfUse string

// Signs of use.
const (
	// SignSessions is a command of exec, or input or output on a terminal of sshd or tmux.
	SignSessions SignOfUse = "Sessions"
	// SignConnections is a TCP connection to a port of the runtime.
	SignConnections SignOfUse = "Connections"
	// SignCPU is CPU usage above that of an idle server.
	SignCPU SignOfUse = "CPU"
	// SignRequests is a request through the gate, also to a component.
	SignRequests SignOfUse = "Requests"
	// SignJobs is a process that a user has left running, and that is still writing.
	SignJobs SignOfUse = "Jobs"
)
