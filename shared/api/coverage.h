// What the rules do to the secrets that the server knows.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

/// The secrets of one store and mount whose paths begin alike.
struct SecretFolder
{
    static constexpr QLatin1StringView schemaName{"SecretFolder"};

    /// For people: `eu:shop/prod/`, or `eu:(everything else)`.
    QString folder = {};
    QUuid storeId = {};
    QString providerType = {};
    /// Empty for a store without a name.
    QString clusterName = {};
    /// Empty for a type without mounts, and where no single mount is meant.
    QString kvMount = {};
    QString secretRefPrefix = {};
    /// The known secrets that the caller may list.
    int secrets = 0;

    bool operator==(const SecretFolder &) const = default;

    static constexpr auto fields()
    {
        using F = SecretFolder;
        return FieldList{field("folder", &F::folder).readable(),
                         field("store_id", &F::storeId).readable(),
                         field("provider_type", &F::providerType).readable(),
                         field("cluster_name", &F::clusterName).readableIfSet(),
                         field("kv_mount", &F::kvMount).readableIfSet(),
                         field("secret_ref_prefix", &F::secretRefPrefix).readable(),
                         field("secrets", &F::secrets).readable()};
    }
};

struct FolderList
{
    /// By name, but those that look like production first. Counts include the folders inside.
    std::vector<SecretFolder> items = {};
    /// All that match, also beyond the limit.
    int total = 0;
    /// The caller may not list all secrets.
    bool isPartial = false;

    static constexpr auto fields()
    {
        return FieldList{field("items", &FolderList::items).readable(),
                         field("total", &FolderList::total).readable(),
                         field("is_partial", &FolderList::isPartial).readable()};
    }
};

/// What a request of one type needs.
struct Requirement
{
    static constexpr QLatin1StringView schemaName{"Requirement"};

    /// `2 approvals from leads`, `no approval` or `refused`.
    QString text = {};
    /// `1 from leads, 1 from security`. Empty unless several roles must approve.
    QString shortText = {};
    /// Null if the server refuses the request.
    QUuid workflowId = {};
    QString workflow = {};
    /// Empty where the default workflow applies without a policy.
    QString policy = {};
    int approvals = 0;
    /// A requester gets another workflow by naming another project or environment.
    bool dependsOnEnvironment = false;
    /// What a requester must name to get this: `shop/dev`, or `shop`. Empty: nothing.
    QString namedEnvironment = {};

    bool operator==(const Requirement &) const = default;

    static constexpr auto fields()
    {
        using R = Requirement;
        return FieldList{field("text", &R::text).readable(),
                         field("short_text", &R::shortText).readableIfSet(),
                         field("workflow_id", &R::workflowId).readableIfSet(),
                         field("workflow", &R::workflow).readableIfSet(),
                         field("policy", &R::policy).readableIfSet(),
                         field("approvals", &R::approvals).readable(),
                         field("depends_on_environment", &R::dependsOnEnvironment).readable(),
                         field("named_environment", &R::namedEnvironment).readableIfSet()};
    }
};

struct FolderRules
{
    static constexpr QLatin1StringView schemaName{"FolderRules"};

    Requirement change = {};
    Requirement read = {};
    /// The environment that claims the folder, as `shop/prod`. Empty if none does.
    QString environment = {};

    bool operator==(const FolderRules &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("change", &FolderRules::change).readable(),
                         field("read", &FolderRules::read).readable(),
                         field("environment", &FolderRules::environment).readableIfSet()};
    }
};

/// A secret counts in the row of its store and mount with the longest prefix of its path.
struct CoverageRow : SecretFolder
{
    static constexpr QLatin1StringView schemaName{"CoverageRow"};

    /// The weakest that a requester can get.
    FolderRules rules = {};
    /// Its name says so, and its changes or reads have only the policy for all requests.
    bool looksLikeProduction = false;
    /// For people: that hint, why requests are refused, or on what the rules depend.
    QString note = {};
    /// Its name suggests production and it has its own rule, but no production environment.
    bool isOutsideProduction = false;

    bool operator==(const CoverageRow &) const = default;

    static constexpr auto fields()
    {
        return SecretFolder::fields().with(
            field("rules", &CoverageRow::rules).readable(),
            field("looks_like_production", &CoverageRow::looksLikeProduction).readable(),
            field("note", &CoverageRow::note).readableIfSet(),
            field("is_outside_production", &CoverageRow::isOutsideProduction).readableIfSet());
    }
};

enum class PathState {
    Covers,
    /// No secret of the stores and mounts that it names is known, so the server cannot tell.
    Unknown,
    /// It covers no known secret, and nothing points to a mistake.
    Empty,
    /// It covers no known secret, and is probably misspelt.
    NearMiss,
    /// No secret can have such a path, or the mount stands before it.
    Dead,
};

constexpr EnumNames<PathState, 5> enumNames(PathState)
{
    return {{{PathState::Covers, u"covers"},
             {PathState::Unknown, u"unknown"},
             {PathState::Empty, u"empty"},
             {PathState::NearMiss, u"near_miss"},
             {PathState::Dead, u"dead"}}};
}

enum class RuleKind { Policy, Target, Grant };

constexpr EnumNames<RuleKind, 3> enumNames(RuleKind)
{
    return {{{RuleKind::Policy, u"policy"},
             {RuleKind::Target, u"target"},
             {RuleKind::Grant, u"grant"}}};
}

/// What the path, store and mount of a rule cover.
struct PathCheck
{
    static constexpr QLatin1StringView schemaName{"PathCheck"};

    OpenEnum<PathState> state = PathState::Empty;
    OpenEnum<RuleKind> kind = RuleKind::Policy;
    /// The name of the policy, of the target's environment, or of the granted role.
    QString rule = {};
    /// The rule's provider_type, cluster_name, kv_mount and secret_ref_prefix, as typed.
    Scope place = {};
    int secrets = 0;
    /// The names of up to three of them.
    QStringList secretNames = {};
    /// What was probably meant in place of `place`. Empty if nothing is near.
    Scope correction = {};
    /// The mount that stands before the path, if one does.
    QString leadingMount = {};
    /// The sentences of `text` about the cause and the correction. Every mistake has some.
    QString advice = {};
    /// Says all of this to people.
    QString text = {};

    bool operator==(const PathCheck &) const = default;

    /// The rule covers some secrets, but misses others that it was probably meant for.
    [[nodiscard]] bool isIncomplete() const
    {
        return state == PathState::Covers && !advice.isEmpty();
    }

    [[nodiscard]] bool isMistake() const
    {
        return state == PathState::NearMiss || state == PathState::Dead || isIncomplete();
    }

    [[nodiscard]] bool isDeadByMount() const
    {
        return state == PathState::Dead && !leadingMount.isEmpty();
    }

    static constexpr auto fields()
    {
        using C = PathCheck;
        return FieldList{field("state", &C::state).readable(),
                         field("kind", &C::kind).readable(),
                         field("rule", &C::rule).readable(),
                         field("place", &C::place).readable(),
                         field("secrets", &C::secrets).readable(),
                         field("secret_names", &C::secretNames).readableIfSet(),
                         field("correction", &C::correction).readableIfSet(),
                         field("leading_mount", &C::leadingMount).readableIfSet(),
                         field("advice", &C::advice).readableIfSet(),
                         field("text", &C::text).readable()};
    }
};

struct Coverage
{
    /// Only folders with known secrets, by store, mount and path.
    std::vector<CoverageRow> rows = {};
    /// The rules that cover no known secret. Empty if the answer is partial.
    std::vector<PathCheck> paths = {};
    /// Sentences about secrets that the rows lack.
    QStringList gaps = {};
    /// The caller may not list all secrets.
    bool isPartial = false;

    static constexpr auto fields()
    {
        return FieldList{field("rows", &Coverage::rows).readable(),
                         field("paths", &Coverage::paths).readable(),
                         field("gaps", &Coverage::gaps).readable(),
                         field("is_partial", &Coverage::isPartial).readable()};
    }
};

/// Returns the rows as a file for spreadsheets.
[[nodiscard]] QByteArray coverageCsv(const std::vector<CoverageRow> &rows);

} // namespace sb::api
