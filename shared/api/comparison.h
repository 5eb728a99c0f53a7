// How two secrets or two folders differ. Only plain values are compared. For a hidden key, a
// comparison says nothing but whether it exists.
#pragma once

#include "shared/api/plain_value.h"

namespace sb::api {

/// `Unknown` means that no agent has reported the key since the comparison was started.
enum class ComparedState { Plain, Hidden, Missing, Unknown };
/// `Different` includes a key that only one side has, even a hidden one. `Hidden` means that both
/// sides have the key, and at least one hides its value.
enum class ComparisonOutcome { Same, Different, Hidden, Unknown };

constexpr EnumNames<ComparedState, 4> enumNames(ComparedState)
{
    return {{{ComparedState::Plain, u"plain"},
             {ComparedState::Hidden, u"hidden"},
             {ComparedState::Missing, u"missing"},
             {ComparedState::Unknown, u"unknown"}}};
}

constexpr EnumNames<ComparisonOutcome, 4> enumNames(ComparisonOutcome)
{
    return {{{ComparisonOutcome::Same, u"same"},
             {ComparisonOutcome::Different, u"different"},
             {ComparisonOutcome::Hidden, u"hidden"},
             {ComparisonOutcome::Unknown, u"unknown"}}};
}

struct ComparisonInput
{
    /// Two secrets or two folders, in the syntax of secret_name.h. A secret's ID works too.
    QString left = {};
    QString right = {};

    static constexpr auto fields()
    {
        return FieldList{field("left", &ComparisonInput::left).requiredToCreate(),
                         field("right", &ComparisonInput::right).requiredToCreate()};
    }
};

/// The response to starting a comparison, which asks agents for the current values.
struct StartedComparison
{
    /// Send it back to get the result, which then ignores anything that was read earlier.
    core::Timestamp since = {};

    static constexpr auto fields()
    {
        return FieldList{field("since", &StartedComparison::since).readable()};
    }
};

struct ComparedSide
{
    static constexpr QLatin1StringView schemaName{"ComparedSide"};

    /// The display name of the secret or folder.
    QString name = {};
    /// A short column heading that tells this side from the other, such as `staging`.
    QString title = {};
    /// False if the server knows of no secret on this side.
    bool isKnown = true;

    bool operator==(const ComparedSide &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("name", &ComparedSide::name).readable(),
                         field("title", &ComparedSide::title).readable(),
                         field("is_known", &ComparedSide::isKnown).readable()};
    }
};

/// One key on one side.
struct ComparedKey
{
    static constexpr QLatin1StringView schemaName{"ComparedKey"};

    OpenEnum<ComparedState> state = ComparedState::Unknown;
    /// True if the key is listed on this side, even if it's missing or its value stays hidden.
    bool isListed = false;
    /// Set only if the state is `Plain`.
    std::optional<PlainValue> value = {};
    /// What to show: the formatted value, or `hidden`, `missing` or `unknown`.
    QString text = {};

    bool operator==(const ComparedKey &) const = default;

    static constexpr auto fields()
    {
        using K = ComparedKey;
        return FieldList{
            field("state", &K::state).readable(), field("is_listed", &K::isListed).readable(),
            field("value", &K::value).readableIfSet(), field("text", &K::text).readable()};
    }
};

struct ComparisonRow
{
    static constexpr QLatin1StringView schemaName{"ComparisonRow"};

    /// What to show in the first column, such as `TIMEOUT_MS` or `app/TIMEOUT_MS`.
    QString label = {};
    /// The secret's path inside the folders. Empty if two secrets are compared.
    QString secretPath = {};
    /// `value` for a secret that is a single value. Empty if the secret's keys are unknown.
    QString keyName = {};
    OpenEnum<ComparisonOutcome> outcome = ComparisonOutcome::Unknown;
    ComparedKey left = {};
    ComparedKey right = {};

    bool operator==(const ComparisonRow &) const = default;

    /// The summary only counts the other rows, so clients show them on request.
    [[nodiscard]] bool needsAttention() const
    {
        return outcome != ComparisonOutcome::Same && outcome != ComparisonOutcome::Hidden;
    }

    static constexpr auto fields()
    {
        using R = ComparisonRow;
        return FieldList{field("label", &R::label).readable(),
                         field("secret_path", &R::secretPath).readableIfSet(),
                         field("key_name", &R::keyName).readable(),
                         field("outcome", &R::outcome).readable(),
                         field("left", &R::left).readable(),
                         field("right", &R::right).readable()};
    }
};

struct Comparison
{
    ComparedSide left = {};
    ComparedSide right = {};
    /// Every key of either side, in the order to show them.
    std::vector<ComparisonRow> rows = {};
    /// Such as `1 plain key is the same. 6 hidden keys were not compared.`
    QString summaryText = {};
    /// Sentences about what couldn't be compared, and why.
    QStringList notes = {};
    bool hasDifference = false;
    /// False if some secret couldn't be compared, so there may be more differences.
    bool isComplete = false;
    /// True while agents are still reading. Fetch the comparison again.
    bool isRefreshing = false;
    /// Such as `Checked 12 of 100 secrets`. Set only while `isRefreshing` is.
    QString progressText = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const Comparison &) const = default;

    static constexpr auto fields()
    {
        using C = Comparison;
        return FieldList{field("left", &C::left).readable(),
                         field("right", &C::right).readable(),
                         field("rows", &C::rows).readable(),
                         field("summary_text", &C::summaryText).readable(),
                         field("notes", &C::notes).readable(),
                         field("has_difference", &C::hasDifference).readable(),
                         field("is_complete", &C::isComplete).readable(),
                         field("is_refreshing", &C::isRefreshing).readable(),
                         field("progress_text", &C::progressText).readableIfSet()};
    }
};

} // namespace sb::api
