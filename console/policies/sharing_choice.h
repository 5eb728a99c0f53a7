// Asks whether an edit should also apply to the other rules that share the workflow.
#pragma once

#include "console/policies/rule_list.h"

#include <QRadioButton>

namespace sb::console {

class SharingChoice final : public QWidget
{
    Q_OBJECT

public:
    explicit SharingChoice(QWidget *parent);

    /// Sets the other rules that share the workflow. Returns true if any of them is new, in which
    /// case the choice is reset to “only this rule”.
    bool setOthers(const Rules &others, const NameOf &nameOf);

    [[nodiscard]] bool hasOthers() const { return !m_others.isEmpty(); }

    [[nodiscard]] bool needsCopy() const { return hasOthers() && m_one->isChecked(); }

Q_SIGNALS:
    void edited();

private:
    QLabel *m_question;
    QRadioButton *m_one;
    QRadioButton *m_all;
    QSet<QUuid> m_others;
};

} // namespace sb::console
