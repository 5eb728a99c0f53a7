#include "console/policies/sharing_choice.h"

#include <QGridLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

SharingChoice::SharingChoice(QWidget *parent)
    : QWidget(parent), m_question(makeLabel(TextRole::Strong, {}, this)),
      m_one(new QRadioButton(tr("Change only this rule"), this)), m_all(new QRadioButton(this))
{
    m_question->setWordWrap(true);
    m_one->setObjectName(u"changeOne"_s);
    m_one->setToolTip(tr("This rule will have its own approvers, channels and time limits"));
    m_one->setChecked(true);
    m_all->setObjectName(u"changeAll"_s);
    m_all->setToolTip(tr("The rules will continue to share approvers, channels and time limits"));
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, spacing::one, 0, 0);
    grid->setHorizontalSpacing(spacing::three);
    grid->setVerticalSpacing(6);
    grid->addWidget(m_question, 0, 0, 1, 3);
    grid->addWidget(m_one, 1, 0);
    grid->addWidget(m_all, 1, 1);
    grid->setColumnStretch(2, 1);
    setFocusProxy(m_one);
    connect(m_one, &QRadioButton::toggled, this, &SharingChoice::edited);
}

bool SharingChoice::setOthers(const Rules &others, const NameOf &nameOf)
{
    const QSet<QUuid> before = std::exchange(m_others, {});
    for (const Rule &rule : others)
        m_others.insert(rule.id);
    if (others.size() == 1) {
        const Rule &other = others.front();
        m_question->setText(
            tr("%1 (“%2”) shares these settings")
                .arg(other.position > 0 ? tr("Rule %1").arg(other.position) : tr("A disabled rule"),
                     whereOf(other, nameOf)));
        m_all->setText(tr("Change both"));
    } else {
        m_question->setText(tr("%1 other rules share these settings").arg(others.size()));
        m_all->setText(tr("Change all %1").arg(others.size() + 1));
    }
    const bool hasNew = !before.contains(m_others);
    if (hasNew)
        m_one->setChecked(true);
    Q_EMIT edited();
    return hasNew;
}

} // namespace sb::console

#include "moc_sharing_choice.cpp"
