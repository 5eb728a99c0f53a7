// The buttons that add and remove the lines of an editor.
#pragma once

#include "console/parts/action.h"
#include "console/style/icon.h"

#include <QToolButton>

namespace sb::console {

[[nodiscard]] inline QPushButton *makeLineAdder(const Action &action, QWidget *parent)
{
    auto *link = new ActionButton(parent);
    link->setAction(action, {});
    link->setAccessibleName(action.text);
    return link;
}

/// Returns the button that removes a line. It keeps its space while hidden, so that the ends of all
/// lines are aligned.
[[nodiscard]] inline QToolButton *makeLineRemover(const Action &action, QWidget *parent)
{
    auto *cross = new QToolButton(parent);
    cross->setObjectName(action.name);
    cross->setIcon(icon(QStringLiteral("cancel")));
    cross->setAccessibleName(action.text);
    cross->setToolTip(action.what);
    QSizePolicy policy = cross->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    cross->setSizePolicy(policy);
    QObject::connect(cross, &QToolButton::clicked, parent, [run = action.run] { run(); });
    return cross;
}

} // namespace sb::console
