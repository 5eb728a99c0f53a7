#include "console/requests/decide/confirm_removal_dialog.h"

#include "console/parts/action.h"
#include "console/style/text_style.h"
#include "shared/api/access_text.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

ConfirmRemovalDialog::ConfirmRemovalDialog(Session &session, const api::AccessRequest &request,
                                           QWidget *parent)
    : FormDialog(tr("Confirm the removal?"), tr("Confirm re&moval"), Enter::DoesNothing, parent),
      m_session(session), m_requestId(request.id), m_users(new QListWidget(this)),
      m_reason(new QPlainTextEdit(this))
{
    constexpr int maxVisibleUsers = 6;
    setObjectName(u"confirmRemovalDialog"_s);
    m_users->setObjectName(u"users"_s);
    m_users->setToolTip(tr("Select only the users that no longer exist in the database"));
    const QStringList names = api::usersToConfirm(request);
    for (const QString &name : names) {
        auto *item = new QListWidgetItem(oneLine(name), m_users);
        item->setData(Qt::UserRole, name);
        // A confirmation can't be undone, so a database user is only preselected if the list has no
        // others.
        item->setCheckState(names.size() == 1 ? Qt::Checked : Qt::Unchecked);
    }
    m_users->setFixedHeight(
        m_users->sizeHintForRow(0) * std::min(m_users->count(), maxVisibleUsers) + spacing::two);
    addField(u"/usernames"_s, tr("Database &users that are gone"), m_users);
    if (names.size() > 1) {
        const auto selectAll = [this] {
            for (int row = 0; row < m_users->count(); ++row)
                m_users->item(row)->setCheckState(Qt::Checked);
        };
        auto *link = new ActionButton(this);
        link->setAction({.name = u"selectAll"_s,
                         .text = tr("Select all %1").arg(names.size()),
                         .run = selectAll,
                         .what = tr("Mark every user in this list as gone")},
                        {});
        addBesideLabel(*m_users, {link});
    }
    m_reason->setObjectName(u"reason"_s);
    m_reason->setTabChangesFocus(true);
    m_reason->setFixedHeight(fontMetrics().height() * 3 + spacing::two);
    addField(u"/reason"_s, tr("&Reason"), m_reason);
    m_reason->setAccessibleDescription(tr("Kept in the audit trail. Don't include secrets."));
    addBesideLabel(*m_reason,
                   {makeLabel(TextRole::Muted, m_reason->accessibleDescription(), this)});
    addEffect(Tone::Warning,
              tr("This doesn't drop any user, so check the database first. The selected users will "
                 "count as removed, and the request and audit trail will name you. This can't be "
                 "undone."));
    if (names.size() > 1)
        m_users->setFocus();
    else
        m_reason->setFocus();
}

void ConfirmRemovalDialog::send()
{
    QStringList usernames;
    for (int row = 0; row < m_users->count(); ++row) {
        if (const QListWidgetItem *item = m_users->item(row); item->checkState() == Qt::Checked)
            usernames.append(item->data(Qt::UserRole).toString());
    }
    if (usernames.isEmpty())
        return showFault(u"/usernames"_s, tr("Select at least one user."));
    const QString reason = m_reason->toPlainText().trimmed();
    if (reason.isEmpty())
        return showFault(u"/reason"_s, tr("Explain how you know that the users are gone."));
    QObject *context = call().start();
    m_session.requests().confirmRemoval(m_requestId, usernames, reason, key().text(), context,
                                        closing<api::AccessRequest>());
}

} // namespace sb::console

#include "moc_confirm_removal_dialog.cpp"
