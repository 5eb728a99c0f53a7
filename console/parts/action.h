// A link or a button inside a line, a note or a heading.
#pragma once

#include "console/style/sentence.h"

#include <QPushButton>

namespace sb::console {

struct Action
{
    /// Its object name.
    QString name = {};
    /// Without a text, there is no action.
    QString text = {};
    Callback run = {};
    /// Its tool tip.
    QString what = {};
    /// Has a frame. Otherwise it looks like a link.
    bool isButton = false;

    bool operator==(const Action &) const = default;
};

class ActionButton final : public QPushButton
{
    Q_OBJECT

public:
    explicit ActionButton(QWidget *parent);

    /// Screen readers announce `subject`, because many lines can have the same action.
    void setAction(const Action &action, const QString &subject);

private:
    Callback m_run;
};

} // namespace sb::console
