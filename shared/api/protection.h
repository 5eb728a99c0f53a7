// Protecting a folder gives it its own approvers in a single step. It creates ordinary objects: a
// project, an environment with a target, a role with grants, a workflow and a policy.
#pragma once

#include "shared/api/effect.h"
#include "shared/api/enum_names.h"
#include "shared/api/plain_value.h"
#include "shared/api/quorum.h"

namespace sb::api {

inline constexpr int maxNamedApprovers = 100;

struct ProtectionInput
{
    /// The folder's name, in the syntax of secret_name.h. A trailing slash is added if it's
    /// missing.
    QString folder = {};
    /// The approvers' email addresses. Together with `approverGroups`, they replace the approvers
    /// from an earlier call. If both are empty, setting `production` puts the folder under the
    /// production rule.
    QStringList approvers = {};
    /// Groups of the identity provider.
    QStringList approverGroups = {};
    int approvals = 1;
    /// If true, sets the environment's type to `prod`. If false, leaves the type unchanged.
    bool production = false;
    /// Added to the plain keys of the folder's own workflow. Keys that are already listed stay.
    QStringList plainKeys = {};
    /// These two override objections, see ObjectionCode.
    bool weaken = false;
    bool anyway = false;
    /// Saves nothing, and returns any objections instead of failing because of them.
    bool dryRun = false;

    bool operator==(const ProtectionInput &) const = default;

    static constexpr auto fields()
    {
        using P = ProtectionInput;
        return FieldList{
            field("folder", &P::folder).requiredToCreate(),
            field("approvers", &P::approvers).creatable().ofLength(0, maxNamedApprovers),
            field("approver_groups", &P::approverGroups).creatable().ofLength(0, maxNamedApprovers),
            field("approvals", &P::approvals).creatable().between(1, maxApprovers),
            field("production", &P::production).creatable(),
            field("plain_keys", &P::plainKeys).creatable().ofLength(0, maxPlainKeys),
            field("weaken", &P::weaken).creatable(),
            field("anyway", &P::anyway).creatable(),
            field("dry_run", &P::dryRun).creatable()};
    }
};

/// The request body for removing a protection. It has either `folder` or `policyId`.
struct ProtectionRemoval
{
    QString folder = {};
    /// If set, the policy is deleted even if it has been edited manually.
    std::optional<QUuid> policyId = {};
    /// Also deletes the environment that was made for the folder.
    bool environment = false;
    /// These two mean the same as in ProtectionInput.
    bool weaken = false;
    bool dryRun = false;

    bool operator==(const ProtectionRemoval &) const = default;

    static constexpr auto fields()
    {
        using P = ProtectionRemoval;
        return FieldList{
            field("folder", &P::folder).creatable(), field("policy_id", &P::policyId).creatable(),
            field("environment", &P::environment).creatable(),
            field("weaken", &P::weaken).creatable(), field("dry_run", &P::dryRun).creatable()};
    }
};

/// ProtectionInput::weaken overrides the first two objections, and `anyway` the other two.
enum class ObjectionCode { Weaker, TakesSecrets, CoversNothing, TooFewApprovers };

constexpr EnumNames<ObjectionCode, 4> enumNames(ObjectionCode)
{
    return {{{ObjectionCode::Weaker, u"weaker"},
             {ObjectionCode::TakesSecrets, u"takes_secrets"},
             {ObjectionCode::CoversNothing, u"covers_nothing"},
             {ObjectionCode::TooFewApprovers, u"too_few_approvers"}}};
}

/// A reason not to save the protection, which the user can override.
struct Objection
{
    static constexpr QLatin1StringView schemaName{"Objection"};

    OpenEnum<ObjectionCode> code = ObjectionCode::Weaker;
    /// The member of ProtectionInput that overrides the objection: `weaken` or `anyway`.
    QString needs = {};
    /// True if the call set that member, or if the objection is only a warning.
    bool isAccepted = false;
    QString text = {};
    /// For `weaker`: true if the change is only a trade-off or has different approvers, rather than
    /// being a real loss.
    bool isMixed = false;

    bool operator==(const Objection &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("code", &Objection::code).readable(),
                         field("needs", &Objection::needs).readable(),
                         field("is_accepted", &Objection::isAccepted).readable(),
                         field("text", &Objection::text).readable(),
                         field("is_mixed", &Objection::isMixed).readableIfSet()};
    }
};

struct Protection
{
    /// The folder's name as the server prints it.
    QString folder = {};
    /// The number of secrets in the folder that the caller may list.
    int secrets = 0;
    /// `PROJECT/ENVIRONMENT`.
    QString environment = {};
    /// A sentence about what requests in the folder will need.
    QString text = {};
    /// A short version of `text` that names the approvers.
    QString summary = {};
    /// One line for each change, such as `Create the role “shop/prod approvers”`. Empty if nothing
    /// needs to change.
    QStringList steps = {};
    /// Anything else that the user should know, such as stricter rules that still apply.
    QStringList notes = {};
    /// The subset of `notes` that a client must not collapse, such as ways to bypass the approvers.
    QStringList warnings = {};
    Effect effect = {};
    std::vector<Objection> objections = {};
    /// False for a dry run.
    bool isSaved = false;
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const Protection &) const = default;

    static constexpr auto fields()
    {
        using P = Protection;
        return FieldList{field("folder", &P::folder).readable(),
                         field("secrets", &P::secrets).readable(),
                         field("environment", &P::environment).readable(),
                         field("text", &P::text).readable(),
                         field("summary", &P::summary).readableIfSet(),
                         field("steps", &P::steps).readable(),
                         field("notes", &P::notes).readable(),
                         field("warnings", &P::warnings).readableIfSet(),
                         field("effect", &P::effect).readable(),
                         field("objections", &P::objections).readable(),
                         field("is_saved", &P::isSaved).readable()};
    }
};

} // namespace sb::api
