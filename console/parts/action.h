// A link or a button inside a line, a note or a heading.
#pragma once

#include "console/style/sentence.h"

#include <QPushButton>

namespace sb::console {

struct Action
{
    /// Its object name.
    QString name = {};
    /// If empty, the action is hidden.
    QString text = {};
    Callback run = {};
    /// Its tool tip.
    QString what = {};
    /// Draw it as a framed button instead of a link.
    bool isButton = false;

    bool operator==(const Action &) const = default;
};

class ActionButton final : public QPushButton
{
    Q_OBJECT

public:
    explicit ActionButton(QWidget *parent);

    /// Screen readers also announce `subject`, because many lines can have the same action.
    void setAction(const Action &action, const QString &subject);

private:
    Callback m_run;
};

} // namespace sb::console
