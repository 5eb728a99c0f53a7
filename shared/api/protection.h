// One step that gives a folder its own approvers. It makes ordinary objects: a project, an
// environment with a target, a role with grants, a workflow and a policy.
#pragma once

#include "shared/api/effect.h"
#include "shared/api/enum_names.h"
#include "shared/api/quorum.h"

namespace sb::api {

inline constexpr int maxNamedApprovers = 100;

struct ProtectionInput
{
    /// A name as in secret_name.h. A missing slash at its end is added.
    QString folder = {};
    /// Addresses of users. With the groups, they replace those of an earlier call. Without both,
    /// `production` makes the folder join the rule for production.
    QStringList approvers = {};
    /// Groups of the identity provider.
    QStringList approverGroups = {};
    int approvals = 1;
    /// Gives the environment the type `prod`. False leaves its type as it is.
    bool production = false;
    /// These two accept the objections that ObjectionCode names.
    bool weaken = false;
    bool anyway = false;
    /// Saves nothing, and answers with objections instead of failing because of them.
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
            field("weaken", &P::weaken).creatable(),
            field("anyway", &P::anyway).creatable(),
            field("dry_run", &P::dryRun).creatable()};
    }
};

/// Takes a protection back. It has either `folder` or `policyId`.
struct ProtectionRemoval
{
    QString folder = {};
    /// The policy is then deleted even if it was changed by hand.
    std::optional<QUuid> policyId = {};
    /// Also deletes the environment that was made for the folder.
    bool environment = false;
    /// These two are as in ProtectionInput.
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

/// `weaken` accepts the first two, and `anyway` the others.
enum class ObjectionCode { Weaker, TakesSecrets, CoversNothing, TooFewApprovers };

constexpr EnumNames<ObjectionCode, 4> enumNames(ObjectionCode)
{
    return {{{ObjectionCode::Weaker, u"weaker"},
             {ObjectionCode::TakesSecrets, u"takes_secrets"},
             {ObjectionCode::CoversNothing, u"covers_nothing"},
             {ObjectionCode::TooFewApprovers, u"too_few_approvers"}}};
}

/// A reason not to save, which the person can accept.
struct Objection
{
    static constexpr QLatin1StringView schemaName{"Objection"};

    OpenEnum<ObjectionCode> code = ObjectionCode::Weaker;
    /// The member of ProtectionInput that accepts it: `weaken` or `anyway`.
    QString needs = {};
    /// The call has set that member, or the objection is only a warning.
    bool isAccepted = false;
    QString text = {};
    /// For `weaker`: the change is a trade-off or has different approvers, and is no real loss.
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
    /// Its name as the server prints it.
    QString folder = {};
    /// Those in the folder that the caller may list.
    int secrets = 0;
    /// `PROJECT/ENVIRONMENT`.
    QString environment = {};
    /// Says in a sentence what requests in the folder need afterwards.
    QString text = {};
    /// The same in short, with the names of the approvers.
    QString summary = {};
    /// A line for each change, such as `Create the role “shop/prod approvers”`. Empty if
    /// everything is as wanted already.
    QStringList steps = {};
    /// What else the person should know, such as stricter rules that stay.
    QStringList notes = {};
    /// Those of the notes that a client must not fold away, such as ways past the approvers.
    QStringList warnings = {};
    Effect effect = {};
    std::vector<Objection> objections = {};
    /// False for a dry run.
    bool isSaved = false;
    /// The answer that a client read, for display.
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
