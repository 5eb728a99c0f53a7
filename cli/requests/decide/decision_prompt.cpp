#include "cli/requests/decide/decision_prompt.h"

#include "cli/requests/decide/decision_view.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/client/await.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/lock/distrust.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using api::DecisionAction;
using api::DecisionConcern;

namespace {

using Requests = std::vector<AccessRequest>;

/// How many rows fit above a question in a terminal with 24 rows.
constexpr qsizetype maxRowsOnScreen = 20;
/// The time between showing something new and asking about it. Input during this time is
/// discarded, so that a repeated answer to the earlier question can't confirm it.
constexpr std::chrono::seconds timeToNoticeUpdate{1};

/// Requests that start unselected, and that have the same concerns.
struct OptInGroup
{
    Concerns concerns = {};
    Requests requests = {};
};

std::vector<OptInGroup> optInGroupsOf(const api::DecisionPreview &preview)
{
    std::vector<OptInGroup> groups;
    for (const api::DecisionItem &item : preview.items) {
        if (!item.needsOptIn || !item.isDecidable())
            continue;
        Concerns own = preview.concerns;
        std::erase_if(own, [&](const DecisionConcern &concern) {
            return levelOf(concern) == Concern::None ||
                   !concern.requestIds.contains(core::toText(item.request.id));
        });
        auto group = std::ranges::find(groups, own, &OptInGroup::concerns);
        if (group == groups.end())
            group = groups.insert(group, {.concerns = own});
        group->requests.push_back(item.request);
    }
    return groups;
}

/// Leaves out the concerns that are only about these requests.
Concerns exceptAbout(Concerns concerns, const QStringList &ids)
{
    std::erase_if(concerns, [&](const DecisionConcern &concern) {
        return !concern.requestIds.isEmpty() &&
               std::ranges::all_of(concern.requestIds,
                                   [&](const QString &id) { return ids.contains(id); });
    });
    return concerns;
}

/// Returns the first few names, so that a question stays short.
QString namesOf(const Requests &requests)
{
    constexpr qsizetype maxNames = 4;
    constexpr int nameCells = 60;
    QStringList names;
    for (const AccessRequest &request : requests)
        names.append(cutAtStart(terminalSafe(request.shownName()), nameCells));
    if (names.size() > maxNames)
        names = names.first(maxNames - 1) << u"%1 more"_s.arg(names.size() - maxNames + 1);
    return core::enumeration(names);
}

/// Shows and confirms one preview.
class DecisionPrompt
{
public:
    DecisionPrompt(const Invocation &given, const Decision &decision)
        : m_given(given), m_decision(decision), m_preview(decision.preview),
          m_request(decision.mainRequest()), m_level(levelOfDecision()),
          m_asks(asksAbout(given, m_level)), m_width(widthOfLines(m_asks && canAsk()))
    {}

    void confirmOne();
    [[nodiscard]] Requests confirmList();

private:
    [[nodiscard]] bool isUpdated() const { return !m_preview.updateText.isEmpty(); }

    [[nodiscard]] bool approvesDelete() const
    {
        return m_request.deletesSecret && m_decision.action == DecisionAction::Approve;
    }

    [[nodiscard]] bool approvesValues() const
    {
        return m_decision.isApproval() && lock::showsValues(m_request);
    }

    [[nodiscard]] Concern levelOfDecision() const;
    [[nodiscard]] QString singleQuestion() const;
    [[nodiscard]] QString listQuestion(std::size_t count) const;
    [[nodiscard]] Confirmation confirmationOf(const QString &question) const;
    void show(const QStringList &rows);
    void showText(const QString &text);
    void showLeftOut();
    void announceUpdate();
    void prepareQuestion(const Concerns &concerns);

    const Invocation &m_given;
    const Decision &m_decision;
    const api::DecisionPreview &m_preview;
    const AccessRequest &m_request;
    Concern m_level;
    bool m_asks;
    std::optional<int> m_width;
    qsizetype m_shownRows = 0;
    bool m_hasPaused = false;
};

Concern DecisionPrompt::levelOfDecision() const
{
    const Concern level = highestLevelOf(m_preview.concerns);
    if (level == Concern::LikelyMistake)
        return level;
    if (isUpdated() || m_decision.isList() || approvesValues() ||
        (approvesDelete() && !m_given.has(deleteFlag)))
        return Concern::Routine;
    // --delete and the signing of an order also confirm routine warnings.
    const bool isConfirmed = approvesDelete() || (m_request.isSigned() && m_decision.isApproval());
    const bool hasOnlyWarnings = std::ranges::all_of(
        m_preview.concerns, [](const auto &concern) { return concern.kind == "warning"_L1; });
    return isConfirmed && hasOnlyWarnings ? Concern::None : level;
}

QString DecisionPrompt::singleQuestion() const
{
    if (approvesDelete())
        return u"Approve this deletion?"_s;
    if (!m_decision.isApproval())
        return u"Complete the review?"_s;
    return approvesValues() && highestLevelOf(m_preview.concerns) == Concern::None
               ? u"Approve it?"_s
               : u"Approve it anyway?"_s;
}

QString DecisionPrompt::listQuestion(std::size_t count) const
{
    if (m_decision.action == DecisionAction::Review)
        return count == 1 ? u"Complete this review"_s : u"Complete these %1 reviews"_s.arg(count);
    QString which = count == 1 ? u"this request"_s : u"these %1 requests"_s.arg(count);
    if (m_decision.isAllOrNone() && m_decision.isEnding())
        which = u"the whole set"_s;
    else if (m_request.set && std::cmp_not_equal(count, m_request.set->size))
        which = u"%1 of the %2"_s.arg(count).arg(m_request.set->size);
    else if (m_request.set)
        which = count == 2 ? u"both"_s : u"all %1"_s.arg(count);
    return u"%1 %2%3"_s.arg(m_decision.words.verb, which,
                            m_decision.action == DecisionAction::Emergency ? u" in an emergency"_s
                                                                           : QString());
}

Confirmation DecisionPrompt::confirmationOf(const QString &question) const
{
    const auto advised = std::ranges::find_if(
        m_preview.concerns, [](const auto &concern) { return !concern.scriptAdvice.isEmpty(); });
    return {.concern = m_level,
            .question = question,
            .outcome = m_decision.words.outcome,
            .advice = advised == m_preview.concerns.end() ? QString()
                                                          : terminalSafe(advised->scriptAdvice)};
}

void DecisionPrompt::show(const QStringList &rows)
{
    std::ranges::for_each(rows, m_asks && canAsk() ? print : printError);
    m_shownRows += rows.size();
}

void DecisionPrompt::showText(const QString &text)
{
    if (!text.isEmpty())
        show(markedRows(shownText(text), m_width));
}

/// Says why the list lacks a request that the user asked for.
void DecisionPrompt::showLeftOut()
{
    // For a set's approval, the server's notes already count the other members.
    if (!m_asks || (m_request.set && !m_decision.isEnding()))
        return;
    for (const api::DecisionItem &item : m_preview.items) {
        if (!item.isDecidable() &&
            (m_decision.include != api::Inclusion::None || m_decision.isNamed(item.request)))
            show(markedRows(u"  Not included: %1 for %2. %3"_s.arg(
                                shortIdOf(item.request.id), terminalSafe(item.request.shownName()),
                                shownText(item.whyNot)),
                            m_width));
    }
}

void DecisionPrompt::announceUpdate()
{
    const bool goesOn = !m_asks && m_level != Concern::LikelyMistake;
    if (isUpdated())
        showText(goesOn ? m_preview.updateText
                        : u"Not %1. %2"_s.arg(m_decision.words.done, m_preview.updateText));
}

/// Makes sure that the user can see the worst of the concerns that the next question is about.
void DecisionPrompt::prepareQuestion(const Concerns &concerns)
{
    if (!m_asks)
        return;
    const bool isFirstAfterUpdate = isUpdated() && !std::exchange(m_hasPaused, true);
    if (m_shownRows > maxRowsOnScreen) {
        if (isFirstAfterUpdate)
            announceUpdate();
        show(reminderRows(concerns, m_width));
    }
    if (isFirstAfterUpdate)
        (void)client::pauseFor(timeToNoticeUpdate, {});
}

void DecisionPrompt::confirmOne()
{
    Concerns concerns = m_preview.concerns;
    // Keep a script's log free of warnings that only say when the work will start.
    std::erase_if(concerns, [](const DecisionConcern &concern) {
        return !terminalWidth() && concern.kind == "warning"_L1 &&
               levelOf(concern) == Concern::None;
    });
    announceUpdate();
    // At a terminal, the question and the result already name the request, so only add its title if
    // the question would truncate it.
    const QString title = requestTitle(m_request);
    if (approvesDelete())
        showText(m_preview.sentence);
    else if ((!concerns.empty() || approvesValues()) &&
             (!terminalWidth() || title != shortTitle(m_request)))
        show(markedRows(u"Request "_s + title, m_width));
    for (const QString &line : approvesValues() ? keyAndSummaryLines(m_request) : QStringList())
        show(markedRows(u"  "_s + line, m_width));
    show(concernRows(concerns, m_width));
    if (isUpdated())
        showText(m_preview.effectText);
    if (approvesDelete() && !m_asks && !m_given.has(deleteFlag))
        stop(
            u"No vote was cast. To approve a deletion without a prompt, add %1."_s.arg(deleteFlag));
    prepareQuestion(concerns);
    confirm(m_given, confirmationOf(shortTitle(m_request) + u". "_s + singleQuestion()));
}

Requests DecisionPrompt::confirmList()
{
    Requests selected = m_decision.decidable();
    if (!m_asks && m_decision.isEnding())
        return selected;
    announceUpdate();
    show(listRows(m_decision, m_width));
    showLeftOut();
    showText(m_preview.effectText);
    // A script that borrows the terminal for a likely mistake gets all of its requests or none.
    std::vector<OptInGroup> groups;
    if (asksAbout(m_given, Concern::Routine))
        groups = optInGroupsOf(m_preview);
    const std::size_t listed = selected.size();
    if (groups.size() == 1 && groups.front().requests.size() == listed)
        groups.clear();
    QStringList askedIds;
    QStringList declinedIds;
    for (const OptInGroup &group : groups) {
        prepareQuestion(group.concerns);
        const QString question =
            u"Include %1%2?"_s.arg(namesOf(group.requests), despiteText(group.concerns));
        askedIds += idsOf(group.requests);
        if (!isAccepted(m_given, confirmationOf(question)))
            declinedIds += idsOf(group.requests);
    }
    std::erase_if(selected, [&](const AccessRequest &request) {
        return declinedIds.contains(core::toText(request.id));
    });
    if (selected.empty())
        stop(m_decision.words.outcome, exit_codes::refused);
    if (selected.size() < listed)
        showText(m_preview.partialEffectText);
    prepareQuestion(exceptAbout(m_preview.concerns, declinedIds));
    const QString despite = despiteText(exceptAbout(m_preview.concerns, askedIds));
    confirm(m_given, confirmationOf(listQuestion(selected.size()) + despite + u'?'));
    return selected;
}

} // namespace

Requests confirmDecision(const Invocation &given, const Decision &decision)
{
    DecisionPrompt prompt(given, decision);
    if (decision.isList())
        return prompt.confirmList();
    prompt.confirmOne();
    return {decision.mainRequest()};
}

} // namespace sb::cli
