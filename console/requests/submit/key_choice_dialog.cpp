#include "console/requests/submit/key_choice_dialog.h"

#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

KeyChoiceDialog::KeyChoiceDialog(const QString &title, const QString &outcome,
                                 const QStringList &keys, QWidget *parent)
    : FormDialog(title, tr("&Continue"), Enter::Sends, parent), m_keys(keys),
      m_list(new QListWidget(this))
{
    setObjectName(u"keyChoiceDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    m_list->setObjectName(u"keys"_s);
    m_list->setToolTip(tr("The space bar ticks a key"));
    for (const QString &key : keys)
        (new QListWidgetItem(oneLine(key), m_list))
            ->setCheckState(keys.size() == 1 ? Qt::Checked : Qt::Unchecked);
    m_list->setSpacing(spacing::half);
    m_list->setCurrentRow(0);
    addField(u"/keys"_s, tr("&Keys"), m_list);
    addEffect(Tone::Info, outcome);
    connect(m_list, &QListWidget::itemChanged, this, [this] { forgetFault(*m_list); });
    m_list->setFocus();
}

void KeyChoiceDialog::tick(const QStringList &keys)
{
    for (const QString &key : keys)
        m_list->item(static_cast<int>(m_keys.indexOf(key)))->setCheckState(Qt::Checked);
}

void KeyChoiceDialog::send()
{
    QStringList ticked;
    for (int row = 0; row < m_list->count(); ++row) {
        if (m_list->item(row)->checkState() == Qt::Checked)
            ticked.append(m_keys.at(row));
    }
    if (ticked.isEmpty())
        return showFault(u"/keys"_s, tr("Tick at least one key."));
    accept();
    Q_EMIT chosen(ticked);
}

} // namespace sb::console

#include "moc_key_choice_dialog.cpp"
