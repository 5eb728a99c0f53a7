// Fills in and reads the form of a rule.
#pragma once

#include "tests/console/support/admin_clicks.h"

#include <QComboBox>

namespace sb::test {

/// Uses the line with that key, or else an empty or a new one.
inline void setCondition(QWidget *form, const QString &key, const QString &text)
{
    using namespace Qt::StringLiterals;
    const auto listsIn = [](const QWidget *parent, const QString &name) {
        auto lists = parent->findChildren<QComboBox *>(name);
        lists.removeIf([parent](const QWidget *each) { return !each->isVisibleTo(parent); });
        return lists;
    };
    if (listsIn(form, key).isEmpty()) {
        const auto all = listsIn(ConsoleFixture::child<QWidget>(form, u"selector"_s), {});
        if (all.isEmpty() || !all.back()->currentText().isEmpty())
            clickOn(form, u"addCondition"_s);
        QComboBox *keys = listsIn(form, u"conditionKey"_s).back();
        keys->setCurrentIndex(keys->findData(key));
    }
    listsIn(form, key).front()->setCurrentText(text);
}

[[nodiscard]] inline QString ruleIn(QWidget *form)
{
    return factIn(form, QStringLiteral("The rule"));
}

} // namespace sb::test
