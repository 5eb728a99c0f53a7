// Scroll areas for dialogs. They are as tall as their content, up to a maximum number of lines.
#pragma once

#include "console/widgets/fact_list.h"

#include <QScrollArea>

namespace sb::console {

class LimitedArea : public QScrollArea
{
    Q_OBJECT

public:
    /// Takes ownership of `content`.
    LimitedArea(const QString &accessibleName, QWidget *content, QWidget *parent);

    [[nodiscard]] int heightForWidth(int width) const override;
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;
    [[nodiscard]] bool eventFilter(QObject *watched, QEvent *event) override;
};

class FactArea final : public LimitedArea
{
public:
    FactArea(const QString &accessibleName, QWidget *parent)
        : LimitedArea(accessibleName, new FactList, parent)
    {}

    [[nodiscard]] FactList &facts() { return *static_cast<FactList *>(widget()); }
};

} // namespace sb::console
