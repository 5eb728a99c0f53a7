// How the rules apply to the secrets that the server knows about.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

/// The secrets in one store and mount that share a path prefix.
struct SecretFolder
{
    static constexpr QLatin1StringView schemaName{"SecretFolder"};

    /// The display name, such as `eu:shop/prod/` or `eu:(everything else)`.
    QString folder = {};
    QUuid storeId = {};
    QString providerType = {};
    /// Empty for a store without a name.
    QString clusterName = {};
    /// Empty if the store type has no mounts, or if the folder isn't specific to one mount.
    QString kvMount = {};
    QString secretRefPrefix = {};
    /// The number of known secrets that the caller may list.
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
    /// Sorted by name, except that folders that look like production come first. The counts include
    /// subfolders.
    std::vector<SecretFolder> items = {};
    /// The number of matching folders, including those beyond the limit.
    int total = 0;
    /// True if the caller isn't allowed to list every secret.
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
    /// The policy's name. Empty if no policy matches and the default workflow applies.
    QString policy = {};
    int approvals = 0;

    bool operator==(const Requirement &) const = default;

    static constexpr auto fields()
    {
        using R = Requirement;
        return FieldList{field("text", &R::text).readable(),
                         field("short_text", &R::shortText).readableIfSet(),
                         field("workflow_id", &R::workflowId).readableIfSet(),
                         field("workflow", &R::workflow).readableIfSet(),
                         field("policy", &R::policy).readableIfSet(),
                         field("approvals", &R::approvals).readable()};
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

/// A row of the coverage table. Each secret is counted in exactly one row: among the rows for its
/// store and mount, the one with the longest matching prefix.
struct CoverageRow : SecretFolder
{
    static constexpr QLatin1StringView schemaName{"CoverageRow"};

    /// The weakest rules that a requester can get.
    FolderRules rules = {};
    /// True if the folder's name suggests production, but its changes or reads are covered only by
    /// the match-all policy.
    bool looksLikeProduction = false;
    /// A human-readable note: the hint about production, why requests are refused, or what the
    /// rules depend on.
    QString note = {};
    /// True if the folder's name suggests production and it has its own rule, but it isn't in a
    /// production environment.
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
    /// Undetermined, because the server knows no secrets in the stores and mounts that the rule
    /// names.
    Unknown,
    /// The path covers no known secret, but nothing suggests a mistake.
    Empty,
    /// The path covers no known secret, and is probably misspelled.
    NearMiss,
    /// No secret can have this path, or the path mistakenly starts with the mount.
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
    /// The names of up to three of the covered secrets.
    QStringList secretNames = {};
    /// What was probably intended instead of `place`. Empty if there is no close match.
    Scope correction = {};
    /// The mount that the path starts with, if any.
    QString leadingMount = {};
    /// The sentences in `text` that explain the cause and the fix. Never empty for a mistake.
    QString advice = {};
    /// A human-readable description of the whole result.
    QString text = {};

    bool operator==(const PathCheck &) const = default;

    /// True if the rule covers some secrets, but misses others that it was probably intended for.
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
    /// The folders that contain known secrets, sorted by store, mount and path.
    std::vector<CoverageRow> rows = {};
    /// The rules that cover no known secret. Empty if `isPartial` is true.
    std::vector<PathCheck> paths = {};
    /// Sentences about secrets that are missing from the rows.
    QStringList gaps = {};
    /// True if the caller isn't allowed to list every secret.
    bool isPartial = false;

    static constexpr auto fields()
    {
        return FieldList{field("rows", &Coverage::rows).readable(),
                         field("paths", &Coverage::paths).readable(),
                         field("gaps", &Coverage::gaps).readable(),
                         field("is_partial", &Coverage::isPartial).readable()};
    }
};

/// Returns the rows as CSV, for use in spreadsheets.
[[nodiscard]] QByteArray coverageCsv(const std::vector<CoverageRow> &rows);

} // namespace sb::api
