#include "console/requests/submit/undo_set_dialog.h"

#include "console/requests/fields/key_card.h"
#include "console/requests/submit/set_again.h"
#include "console/requests/text/request_words.h"
#include "console/requests/view/set_members.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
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

} // namespace

bool canUndoSet(const SetMembers &members)
{
    return std::ranges::any_of(members, [](const AccessRequest &member) {
        return member.mayUndo.value_or(false) && member.set && member.set->counts.open() == 0;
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
    checkNext();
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
    // Closing during the calls would leave an incomplete set behind.
    if (!asksToWait())
        RequestForm::reject();
}

void UndoSetDialog::checkNext()
{
    sendButton().setEnabled(false);
    if (m_lines.size() == m_members.size())
        return showPlan();
    const AccessRequest &member = m_members[m_lines.size()];
    if (isOutcomeUnknown(member))
        skipMember(tr("It may have been written. Check it in the store."));
    else if (member.status != api::RequestStatus::Executed)
        skipMember(tr("It was not written."));
    else if (member.undo)
        skipMember(tr("It has already been undone."));
    else
        m_session.requests().previewUndo(member.id, m_preview,
                                         std::bind_front(&UndoSetDialog::takePreview, this));
}

void UndoSetDialog::skipMember(const QString &why)
{
    m_lines.push_back(lineOfUndo(m_members[m_lines.size()],
                                 Sentence().add(tr("Skipped. %1").arg(why), Emphasis::Caution)));
    checkNext();
}

void UndoSetDialog::takePreview(const client::ApiResult<api::UndoPreview> &response)
{
    if (!response) {
        const core::ErrorCode code = response.error().error.code;
        if (code == core::ErrorCode::WrongState || code == core::ErrorCode::MissingPermission)
            return skipMember(oneLine(problemText(response.error())));
        sendButton().setEnabled(true);
        return fail(response.error());
    }
    const AccessRequest &member = m_members[m_lines.size()];
    Sentence note(oneLine(keysText(member)));
    for (const QString &code : response->warnings)
        note.addItem(model::warningText(code), model::warningLevel(code) == "danger"_L1
                                                   ? Emphasis::Alarm
                                                   : Emphasis::Caution);
    if (!response->warnings.isEmpty())
        m_warned.append(member.shownName());
    m_lines.push_back(lineOfUndo(member, note));
    m_undos.push_back({.draft = draftForSecretOf(member),
                       .undoneId = member.id,
                       .overwriteNewer = response->overwriteNewer});
    checkNext();
}

void UndoSetDialog::showPlan()
{
    clearProblem();
    m_card->setLines(m_lines, {lineOfHiddenMembers(m_members)});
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
    if (m_lines.size() < m_members.size())
        return checkNext();
    std::vector<SetSubmission::Member> undos = m_undos;
    for (SetSubmission::Member &undo : undos)
        undo.draft.justification = reason();
    const auto finish = [this](const std::vector<AccessRequest> &created) {
        accept();
        Q_EMIT submitted(created);
    };
    if (undos.size() != 1)
        return submitSet(std::move(undos), finish);
    // A set needs at least two members, so a lone undo is an ordinary request.
    QObject *context = call().start();
    sendUndo(m_session, undos.front(), key().text(), context,
             call().ending<AccessRequest>(
                 [this, finish](const client::ApiResult<AccessRequest> &response) {
                     if (response)
                         finish({*response});
                     else
                         fail(response.error());
                 }));
}

} // namespace sb::console

#include "moc_undo_set_dialog.cpp"
