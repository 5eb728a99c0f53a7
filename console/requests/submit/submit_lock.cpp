// The part of SubmitRequestDialog that says whether its secret is locked, before a value is typed.
#include "console/locks/plain_question.h"
#include "console/requests/submit/submit_request_dialog.h"

namespace sb::console {

using namespace Qt::StringLiterals;

void SubmitRequestDialog::makeLockBanner()
{
    m_lock->setObjectName(u"lock"_s);
    addBelowForm(*m_lock);
    // Queued, because one step of the user can change several fields.
    const auto follow = [this](const auto *field, auto changed) {
        connect(field, changed, this, &SubmitRequestDialog::showLock, Qt::QueuedConnection);
    };
    connect(m_secret, &QLineEdit::textChanged, this, [this] { m_isEdited = true; });
    connect(m_values, &KeyValueEditor::edited, this, [this] { m_isEdited = true; });
    follow(m_secret, &QLineEdit::textChanged);
    follow(&m_place, &PlaceFields::changed);
}

void SubmitRequestDialog::showLock()
{
    if (m_secret->text().trimmed().isEmpty())
        return m_lock->hide();
    const FoundLock found = m_sender.lockOf(draft());
    if (!found)
        return m_lock->show(Tone::Bad, found.error().message);
    const std::optional<lock::LockedSecret> &locked = *found;
    if (!locked) {
        const QString notice = plainNotice(lock::typedLocationOf(draft()), typedPath());
        return notice.isEmpty() ? m_lock->hide() : m_lock->show(Tone::Warning, notice);
    }
    const QString text = tr("Locked. You sign this request for %1, and the server cannot read its "
                            "values.")
                             .arg(oneLine(lock::placeText(locked->secret)));
    m_lock->show(Tone::Info, m_corrected && m_patch->isChecked()
                                 ? text + u' ' + tr("So enter each value again.")
                                 : text);
}

lock::Secrets SubmitRequestDialog::typedPath() const
{
    if (!m_secret->isTyped() || draft().targetProviderConfig.contains("kvPrefix"_L1))
        return {};
    return {{.effectiveRef = m_secret->text().trimmed()}};
}

bool SubmitRequestDialog::maySendValues(const client::RequestDraft &asked)
{
    if (!m_several->isEmpty() && !listSecret())
        return false;
    m_sender.noteMeant(typedPath());
    const auto all = m_several->isEmpty() ? std::vector{asked} : m_several->secrets();
    if (m_sender.mustAskForLocks(all)) {
        awaitLocks(asked, all);
        return false;
    }
    const auto open = m_sender.unconfirmedOf(all);
    if (!open)
        showProblem(open.error().message);
    else if (!open->empty())
        confirmPlain(*open, this, [this, asked, secrets = *open] {
            m_sender.noteMeant(secrets);
            submitPatch(asked);
        });
    return open && open->empty();
}

void SubmitRequestDialog::awaitLocks(const client::RequestDraft &asked,
                                     const std::vector<client::RequestDraft> &secrets)
{
    m_isEdited = false;
    QObject *context = call().start();
    m_sender.askForLocks(
        secrets, context, call().ending<void>([this, asked](const client::ApiResult<void> &answer) {
            showLock();
            if (!answer)
                showRefusal(answer.error());
            else if (m_isEdited)
                showProblem(tr("Nothing was sent, because you have changed the form. Send again."));
            else
                submitPatch(asked);
        }));
}

QString SubmitRequestDialog::listedPlaceText() const
{
    const FoundLock found = m_sender.lockOf(draft());
    return (m_place.parts() + (found && *found ? QStringList{tr("Locked")} : QStringList()))
        .join(u" · "_s);
}

} // namespace sb::console
