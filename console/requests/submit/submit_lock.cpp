// The part of SubmitRequestDialog that says whether its secret is locked, before a value is typed.
#include "console/requests/submit/submit_request_dialog.h"
#include "console/texts/secret_text.h"

#include <algorithm>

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
    follow(m_secret, &QLineEdit::textChanged);
    follow(m_provider, &QComboBox::currentTextChanged);
    follow(m_cluster, &QLineEdit::textChanged);
    for (const OptionField &option : m_options)
        follow(option.field, &QLineEdit::textChanged);
}

void SubmitRequestDialog::showLock()
{
    if (m_secret->text().trimmed().isEmpty())
        return m_lock->hide();
    const FoundLock found = m_sender.lockOf(draft());
    if (!found)
        return m_lock->show(Tone::Bad, found.error().message);
    const std::optional<lock::LockedSecret> &locked = *found;
    if (!locked && isNameLocked(m_secret->text().trimmed()))
        return m_lock->show(Tone::Warning, namesakeWarning());
    if (!locked)
        return m_lock->hide();
    const QString text = tr("Locked. You sign this request for %1, and the server cannot read its "
                            "values.")
                             .arg(oneLine(lock::placeText(locked->secret)));
    m_lock->show(Tone::Info, m_corrected && m_patch->isChecked()
                                 ? text + u' ' + tr("So enter each value again.")
                                 : text);
}

bool SubmitRequestDialog::leadsAwayFromLock(const std::vector<api::DiscoveredSecret> &found) const
{
    const QString path = m_secret->text().trimmed();
    const auto isOpenNamesake = [&](const api::DiscoveredSecret &each) {
        if (each.secretRef != path)
            return false;
        const FoundLock locked = ownLockAt({.providerType = each.providerType,
                                            .clusterName = each.clusterName,
                                            .kvMount = mountOf(each),
                                            .effectiveRef = path});
        return !locked || !*locked;
    };
    return isNameLocked(path) && std::ranges::any_of(found, isOpenNamesake);
}

bool SubmitRequestDialog::leaksLockedValue(const std::vector<client::PatchValue> &values) const
{
    const auto isOpen = [this](const client::RequestDraft &secret) {
        const FoundLock found = m_sender.lockOf(secret);
        return found && !*found;
    };
    const std::vector<client::RequestDraft> listed = m_several->secrets();
    return std::ranges::any_of(values, [](const auto &each) { return !each.value.isEmpty(); }) &&
           std::ranges::any_of(listed, isOpen) && !std::ranges::all_of(listed, isOpen);
}

QString SubmitRequestDialog::listedPlaceText() const
{
    const FoundLock found = m_sender.lockOf(draft());
    return (placeParts() + (found && *found ? QStringList{tr("Locked")} : QStringList()))
        .join(u" · "_s);
}

} // namespace sb::console
