// Typed errors that a caller can cause. They travel in a Result. Faults that only an operator can
// fix are thrown as exceptions.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include <QString>
#include <QStringView>
#include <QUuid>

namespace sb::core {

/// Every error that a caller can receive, independent of any protocol.
/// server/platform/http/error_mapping maps each to an HTTP status. Each line has the enumerator,
/// followed by its stable wire name.
#define SB_ERROR_CODES(X)                                                                          \
    X(InvalidJson, "invalid_json")                                                                 \
    X(InvalidField, "invalid_field")                                                               \
    X(InvalidId, "invalid_id")                                                                     \
    X(InvalidQuery, "invalid_query")                                                               \
    X(InvalidHeader, "invalid_header")                                                             \
    X(BadRequest, "bad_request")                                                                   \
    X(Unauthenticated, "unauthenticated")                                                          \
    X(InvalidCredentials, "invalid_credentials")                                                   \
    X(SecondFactorRequired, "second_factor_required")                                              \
    X(FreshLoginRequired, "fresh_login_required")                                                  \
    X(AgentAuthRejected, "agent_auth_rejected")                                                    \
    X(MissingPermission, "missing_permission")                                                     \
    X(IdentityMismatch, "identity_mismatch")                                                       \
    X(OutOfScope, "out_of_scope")                                                                  \
    X(Escalation, "escalation")                                                                    \
    X(PasswordChangeRequired, "password_change_required")                                          \
    X(SecondFactorSetupRequired, "second_factor_setup_required")                                   \
    X(SelfApproval, "self_approval")                                                               \
    X(NotEligible, "not_eligible")                                                                 \
    X(NotInLock, "not_in_lock")                                                                    \
    X(Forbidden, "forbidden")                                                                      \
    X(NotFound, "not_found")                                                                       \
    X(MethodNotAllowed, "method_not_allowed")                                                      \
    X(NotPending, "not_pending")                                                                   \
    X(AlreadyVoted, "already_voted")                                                               \
    X(NotReady, "not_ready")                                                                       \
    X(WrongState, "wrong_state")                                                                   \
    X(ClaimLost, "claim_lost")                                                                     \
    X(DekSpent, "dek_spent")                                                                       \
    X(Conflict, "conflict")                                                                        \
    X(InProgress, "in_progress")                                                                   \
    X(AlreadyDone, "already_done")                                                                 \
    X(LastAdmin, "last_admin")                                                                     \
    X(WrapConsumed, "wrap_consumed")                                                               \
    X(WrapExpired, "wrap_expired")                                                                 \
    X(PreconditionFailed, "precondition_failed")                                                   \
    X(PayloadTooLarge, "payload_too_large")                                                        \
    X(UriTooLong, "uri_too_long")                                                                  \
    X(HeaderTooLarge, "header_too_large")                                                          \
    X(InvalidValue, "invalid_value")                                                               \
    X(InvalidTarget, "invalid_target")                                                             \
    X(EnvironmentMismatch, "environment_mismatch")                                                 \
    X(ClusterAmbiguous, "cluster_ambiguous")                                                       \
    X(NoWorkflow, "no_workflow")                                                                   \
    X(SignatureRequired, "signature_required")                                                     \
    X(JobTypeNotSupported, "job_type_not_supported")                                               \
    X(IdempotencyMismatch, "idempotency_mismatch")                                                 \
    X(RateLimited, "rate_limited")                                                                 \
    X(LockedOut, "locked_out")                                                                     \
    X(Unavailable, "unavailable")                                                                  \
    X(NotImplemented, "not_implemented")                                                           \
    X(Internal, "internal_error")

enum class ErrorCode {
#define SB_ERROR_ENUM(enumerator, name) enumerator,
    SB_ERROR_CODES(SB_ERROR_ENUM)
#undef SB_ERROR_ENUM
    // Failures of a secret store (agent/providers/provider.h). They have no name on the wire, so
    // neither a server response nor any other error can pause a store.
    StoreDown,
    StoreReadOnly,
    PlaceDown,
};

/// Returns the stable snake_case name for the wire.
QStringView errorCodeName(ErrorCode code);
/// Returns nullopt for an unknown name.
std::optional<ErrorCode> errorCodeFromName(QStringView name);

/// One invalid member. `pointer` is a JSON pointer (RFC 6901) into the body, or the bare name of a
/// query parameter.
struct ErrorDetail
{
    QString pointer = {};
    QString detail = {};

    bool operator==(const ErrorDetail &) const = default;
};

struct Error
{
    ErrorCode code = ErrorCode::Internal;
    /// Sent to the caller. Must not contain secrets or server internals.
    QString message = {};
    std::vector<ErrorDetail> details = {};
    /// Written to the log only.
    QString internal = {};
    /// Seconds for the Retry-After header. 0 sends none.
    int retryAfterSeconds = 0;
    /// For FreshLoginRequired: how recently the caller must have proven their identity (RFC 9470).
    int maxAgeSeconds = 0;
    /// Action under which this refusal is audited, such as `request.approve`. If it is empty, a 403
    /// is audited under its error code, and any other status is not audited.
    QString auditAction = {};
    /// `<type>:<id>`
    QString auditResource = {};
    /// Id of the access request, if the error concerns one.
    std::optional<QUuid> auditCorrelation = {};
    /// True if an audit row already exists. Later handlers must not write a second one.
    bool audited = false;

    bool operator==(const Error &) const = default;
};

} // namespace sb::core
