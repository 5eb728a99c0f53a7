// Deciding one request, similar requests or a set with one confirmation. The server decides what
// the confirmation shows, so a client only previews, shows, confirms and sends.
#pragma once

#include "shared/api/access_request.h"

namespace sb::api {

/// Nobody would read a longer list before confirming it.
inline constexpr int maxDecidedTogether = 50;

enum class DecisionAction { Approve, Reject, Withdraw, Emergency, Review };

constexpr EnumNames<DecisionAction, 5> enumNames(DecisionAction)
{
    return {{{DecisionAction::Approve, u"approve"},
             {DecisionAction::Reject, u"reject"},
             {DecisionAction::Withdraw, u"withdraw"},
             {DecisionAction::Emergency, u"emergency"},
             {DecisionAction::Review, u"review"}}};
}

/// What a preview adds to the requests that it names.
enum class Inclusion {
    /// The rest of their set, if they're in one.
    Set,
    /// Like Set, and otherwise the requester's routine changes to the same environment.
    Similar,
    /// Nothing, unless the action always covers a whole set of changes.
    None,
};

constexpr EnumNames<Inclusion, 3> enumNames(Inclusion)
{
    return {
        {{Inclusion::Set, u"set"}, {Inclusion::Similar, u"similar"}, {Inclusion::None, u"none"}}};
}

struct DecisionPreviewInput
{
    OpenEnum<DecisionAction> action = DecisionAction::Approve;
    QStringList requestIds = {};
    OpenEnum<Inclusion> include = Inclusion::Set;
    /// The token of the preview that the user has read. The response marks what it lacks as new.
    QString seen = {};

    static constexpr auto fields()
    {
        using I = DecisionPreviewInput;
        return FieldList{field("action", &I::action).requiredToCreate(),
                         field("request_ids", &I::requestIds).requiredToCreate(),
                         field("include", &I::include).creatable(),
                         field("seen", &I::seen).creatable()};
    }
};

struct DecisionInput
{
    OpenEnum<DecisionAction> action = DecisionAction::Approve;
    QStringList requestIds = {};
    /// The comment or reason. Optional for an approval, and not allowed for a withdrawal.
    QString text = {};
    /// The token of the preview that the user has read. Without it, nothing new can stop the
    /// decision, but an approval never lets a change overwrite a newer value.
    QString seen = {};
    /// The last two need exactly one request. A request with a signed order requires a signature.
    QString signature = {};
    /// Confirms that the approver was shown that the request deletes its secret.
    std::optional<bool> deletesSecret = {};

    static constexpr auto fields()
    {
        using I = DecisionInput;
        return FieldList{field("action", &I::action).requiredToCreate(),
                         field("request_ids", &I::requestIds).requiredToCreate(),
                         field("text", &I::text).creatable().ofLength(0, 4000),
                         field("seen", &I::seen).creatable(),
                         field("signature", &I::signature).creatable(),
                         field("deletes_secret", &I::deletesSecret).creatable()};
    }
};

/// One request in a confirmation.
struct DecisionItem
{
    static constexpr QLatin1StringView schemaName{"DecisionItem"};

    /// With its summary, key changes and value checks.
    AccessRequest request = {};
    /// Why the decision can't cover this request. Empty if it can.
    QString whyNot = {};
    /// The request starts unselected, because it has a concern. Only set if there is a choice.
    bool needsOptIn = false;
    /// The caller's vote gives this request all the approvals that it needs.
    bool isLastApproval = false;
    bool hasUpdate = false;

    bool operator==(const DecisionItem &) const = default;

    [[nodiscard]] bool isDecidable() const { return whyNot.isEmpty(); }

    static constexpr auto fields()
    {
        using I = DecisionItem;
        return FieldList{field("request", &I::request).readable(),
                         field("why_not", &I::whyNot).readableIfSet(),
                         field("needs_opt_in", &I::needsOptIn).readable(),
                         field("is_last_approval", &I::isLastApproval).readable(),
                         field("has_update", &I::hasUpdate).readable()};
    }
};

/// Something that a person must see before they approve or review. Requests that have the same
/// text share one.
struct DecisionConcern
{
    static constexpr QLatin1StringView schemaName{"DecisionConcern"};

    /// `warning`, `comment` or `value_problem`. An earlier rejection is a comment.
    QString kind = {};
    /// As in RequestTag. Only `info` needs no confirmation.
    QString level = {};
    /// The code of the warning or of the value problem.
    QString code = {};
    /// A whole sentence, or the introduction of `quote`, such as `Bo (bo@example.org) commented:`.
    /// It may contain times, see `withLocalTimes`.
    QString text = {};
    /// What the person wrote.
    QString quote = {};
    QStringList requestIds = {};
    /// Names the secrets of `requestIds`, such as `For shop/db and shop/api`. Empty if the concern
    /// applies to every item.
    QString subject = {};
    /// A likely mistake, which a script must not pass unless it was told to.
    bool stopsScripts = false;
    /// For a concern that stops scripts: what their author can do, if the usual advice is wrong.
    QString scriptAdvice = {};
    bool isNew = false;

    bool operator==(const DecisionConcern &) const = default;

    static constexpr auto fields()
    {
        using C = DecisionConcern;
        return FieldList{field("kind", &C::kind).readable(),
                         field("level", &C::level).readable(),
                         field("code", &C::code).readableIfSet(),
                         field("text", &C::text).readable(),
                         field("quote", &C::quote).readableIfSet(),
                         field("request_ids", &C::requestIds).readable(),
                         field("subject", &C::subject).readableIfSet(),
                         field("stops_scripts", &C::stopsScripts).readable(),
                         field("script_advice", &C::scriptAdvice).readableIfSet(),
                         field("is_new", &C::isNew).readable()};
    }
};

/// A labelled fact about some of the items, such as their reason or scheduled time.
struct DecisionDetail
{
    static constexpr QLatin1StringView schemaName{"DecisionDetail"};

    QString label = {};
    /// It may contain times, see `withLocalTimes`.
    QString text = {};
    /// As in DecisionConcern.
    QString subject = {};

    bool operator==(const DecisionDetail &) const = default;

    static constexpr auto fields()
    {
        using D = DecisionDetail;
        return FieldList{field("label", &D::label).readable(), field("text", &D::text).readable(),
                         field("subject", &D::subject).readableIfSet()};
    }
};

struct DecisionPreview
{
    /// Stands for everything in this preview. Send it as `seen`.
    QString token = {};
    /// Such as `Marta wants to change 12 secrets in shop/prod.`
    QString sentence = {};
    /// What the decision does if it covers every decidable item. It may contain times.
    QString effectText = {};
    /// With several items: what it does if it leaves some out. It may contain times.
    QString partialEffectText = {};
    /// Set if anything is new, such as `This set has a new comment.`
    QString updateText = {};
    /// The decision must cover every decidable item.
    bool isAllOrNone = false;
    /// An agent is being asked for a secret's keys, so another preview soon may have more concerns.
    bool isRefreshing = false;
    /// Those with the most serious concerns come first.
    std::vector<DecisionItem> items = {};
    /// The most serious first, except that comments stay together, oldest first. Empty for a
    /// rejection or a withdrawal, which nothing can stop.
    std::vector<DecisionConcern> concerns = {};
    std::vector<DecisionDetail> details = {};
    /// Sentences that follow the items, such as `2 other requests in this set need someone else's
    /// approval.`
    QStringList notes = {};

    bool operator==(const DecisionPreview &) const = default;

    static constexpr auto fields()
    {
        using P = DecisionPreview;
        return FieldList{field("token", &P::token).readable(),
                         field("sentence", &P::sentence).readable(),
                         field("effect_text", &P::effectText).readable(),
                         field("partial_effect_text", &P::partialEffectText).readableIfSet(),
                         field("update_text", &P::updateText).readableIfSet(),
                         field("is_all_or_none", &P::isAllOrNone).readable(),
                         field("is_refreshing", &P::isRefreshing).readable(),
                         field("items", &P::items).readable(),
                         field("concerns", &P::concerns).readable(),
                         field("details", &P::details).readable(),
                         field("notes", &P::notes).readable()};
    }
};

} // namespace sb::api
