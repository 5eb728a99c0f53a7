#include "console/requests/submit/undo_set_dialog.h"

#include "console/requests/fields/key_card.h"
#include "console/requests/submit/set_again.h"
#include "console/requests/submit/undo_dialog.h"
#include "console/requests/text/request_words.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/widgets/fact_area.h"
#include "shared/model/request_warning.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

CardLine lineOfUndo(const AccessRequest &member, const Sentence &note)
{
    return {.name = tr("Secret"),
            .title = Sentence().add(oneLine(member.shownName()), Emphasis::Mono),
            .note = note};
}

/// A teammate only sees the members that were written, and can't tell why another one is missing.
CardLine lineOfMissingMembers(const SetMembers &members)
{
    const int missing =
        members.front().set.value_or(api::RequestSet()).size - static_cast<int>(members.size());
    return {.name = tr("Other secrets"),
            .text = missing > 0 ? tr("Can't undo %1 more that may not have been written, or that "
                                     "you don't have permission to view.")
                                      .arg(missing)
                                : QString()};
}

Sentence skippedNote(const QString &why)
{
    return Sentence().add(tr("Skipped. %1").arg(why), Emphasis::Caution);
}

/// Returns why there is nothing to undo for this member, or an empty string.
QString whyNoUndo(const AccessRequest &member)
{
    if (isOutcomeUnknown(member))
        return tr("It may have been written. Check it in the store.");
    if (member.status != api::RequestStatus::Executed)
        return tr("It was not written.");
    return member.undo ? tr("It has already been undone.") : QString();
}

} // namespace

bool canUndoSet(const SetMembers &members)
{
    return std::ranges::any_of(members, [](const AccessRequest &member) {
        return member.mayUndo.value_or(false) && member.set && member.set->counts.open() == 0 &&
               !member.set->openUndoId;
    });
}

UndoSetDialog::UndoSetDialog(Session &session, SetMembers members, QWidget *parent)
    : RequestForm(session, tr("Undo this set?"), tr("&Request undo"), parent), m_session(session),
      m_members(std::move(members)), m_effect(addNote(u"consequence"_s))
{
    setObjectName(u"undoSetDialog"_s);
    m_card->setUnfolded(true);
    // Give the list its own scroll area, so that the reason field stays in view.
    auto *list = new QWidget;
    auto *lines = new QVBoxLayout(list);
    lines->setContentsMargins(0, 0, 0, 0);
    lines->addWidget(m_card);
    lines->addStretch(1);
    column().insertWidget(1, new LimitedArea(tr("Secrets in this set"), list, this), 1);
    addReason();
    reasonField().setFocus();
    check();
}

void UndoSetDialog::offerOnly(const QString &secret, const std::function<void()> &undoOnly)
{
    const auto run = [this, undoOnly] {
        if (asksToWait())
            return;
        reject();
        undoOnly();
    };
    QString name = fontMetrics().elidedText(oneLine(secret), Qt::ElideLeft, scaled(180));
    addToFooter(*linkWithMnemonic(
        {.name = u"undoOnly"_s,
         .text = tr("Undo only %1…").arg(name.replace(u'&', u"&&"_s)),
         .run = run,
         .what = tr("Request to revert this secret, but not the others in its set")},
        this));
}

void UndoSetDialog::reject()
{
    // Closing during the call would hide whether the undo was requested.
    if (!asksToWait())
        RequestForm::reject();
}

client::SetDraft UndoSetDialog::draftOf(const std::vector<Undo> &undos) const
{
    client::SetDraft set{.type = client::SetType::Undo};
    for (const Undo &undo : undos) {
        client::RequestDraft draft = draftForSecretOf(m_members[undo.member]);
        draft.undoesId = m_members[undo.member].id;
        draft.justification = reason();
        draft.overwriteNewer = undo.overwriteNewer;
        set.members.push_back({.draft = std::move(draft)});
    }
    return set;
}

void UndoSetDialog::check()
{
    m_lines.clear();
    std::vector<Undo> written;
    for (const AccessRequest &member : m_members) {
        const QString whyNot = whyNoUndo(member);
        if (whyNot.isEmpty())
            written.push_back({.member = m_lines.size()});
        m_lines.push_back(lineOfUndo(member, skippedNote(whyNot)));
    }
    if (written.empty())
        return showPlan();
    sendButton().setEnabled(false);
    m_session.requests().checkSet(
        draftOf(written), m_check,
        [this, written](const client::ApiResult<client::SetCheck> &response) {
            // The button retries the check.
            sendButton().setEnabled(true);
            if (!response)
                return fail(response.error());
            if (response->members.size() != written.size())
                return showProblem(tr("The server did not check every secret."));
            for (std::size_t at = 0; at < written.size(); ++at)
                takeCheck(written[at].member, response->members[at]);
            showPlan();
        });
}

void UndoSetDialog::takeCheck(std::size_t member, const client::MemberCheck &result)
{
    Sentence &note = m_lines[member].note;
    // Ignore any refusal that comes with a preview, because the user hasn't entered a reason yet.
    if (!result.undoPreview) {
        note = skippedNote(result.refusal ? oneLine(problemText(*result.refusal)) : QString());
        return;
    }
    note = oneLine(keysText(m_members[member]));
    for (const QString &code : result.undoPreview->warnings)
        note.addItem(undoWarningText(*result.undoPreview, code),
                     model::warningLevel(code) == "danger"_L1 ? Emphasis::Alarm
                                                              : Emphasis::Caution);
    if (!result.undoPreview->warnings.isEmpty())
        m_warned.append(m_members[member].shownName());
    m_undos.push_back({.member = member, .overwriteNewer = result.undoPreview->overwriteNewer});
}

void UndoSetDialog::showMemberProblem(std::size_t index, const QString &text)
{
    std::vector<CardLine> lines = m_lines;
    lines[m_undos.at(index).member].note.addItem(oneLine(text), Emphasis::Alarm);
    m_card->setLines(lines, {lineOfMissingMembers(m_members)});
}

void UndoSetDialog::showPlan()
{
    m_isChecked = true;
    clearProblem();
    m_card->setLines(m_lines, {lineOfMissingMembers(m_members)});
    const int count = static_cast<int>(m_undos.size());
    const int size = m_members.front().set.value_or(api::RequestSet()).size;
    Sentence effect;
    if (count < size)
        effect.add(tr("This only undoes %1 of the set's %2 secrets. ").arg(count).arg(size),
                   Emphasis::Bold);
    if (!m_warned.isEmpty())
        effect.add(tr("See the warning for %1. ").arg(someSecretsText(m_warned)), Emphasis::Bold);
    effect.add(tr("The listed keys will be reverted to their state before this set. Each undo "
                  "needs the same approvals as any other change to its secret."));
    if (count > 1)
        effect.add(u' ' + tr("Nothing will be written until all %1 are approved.").arg(count));
    if (count == 0)
        effect = tr("Nothing in this set can be undone.");
    m_effect->showMessage(count < size || !m_warned.isEmpty() ? Tone::Warning : Tone::Info, effect);
    sendButton().setAccessibleDescription(m_effect->text());
    sendButton().setEnabled(count > 0);
    makeRoom();
}

void UndoSetDialog::send()
{
    if (!m_isChecked)
        return check();
    const auto finish = [this](const std::vector<AccessRequest> &created) {
        accept();
        Q_EMIT submitted(created);
    };
    if (m_undos.size() > 1)
        return submitSet(draftOf(m_undos), finish);
    // A set needs at least two members, so a lone undo is an ordinary request.
    const auto take = [this, finish](const client::ApiResult<AccessRequest> &response) {
        if (response)
            finish({*response});
        else
            fail(response.error());
    };
    const Undo &undo = m_undos.at(0);
    QObject *context = call().start();
    m_session.requests().undo(m_members[undo.member].id,
                              {.justification = reason(), .overwriteNewer = undo.overwriteNewer},
                              key().text(), context,
                              withoutOrder(call().ending<AccessRequest>(take)));
}

} // namespace sb::console

#include "moc_undo_set_dialog.cpp"
