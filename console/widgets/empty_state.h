// Placeholder for an empty view, with the reason and a possible next step.
#pragma once

#include "console/widgets/icon_label.h"

#include <QPushButton>
#include <QWidget>

namespace sb::console {

struct EmptyStateText
{
    /// Icon name for console/style/icon.h.
    QString icon = {};
    QString title = {};
    QString detail = {};
    /// Text of the button. Empty: no button.
    QString action = {};
};

class EmptyState : public QWidget
{
    Q_OBJECT

public:
    explicit EmptyState(QWidget *parent = nullptr);

    void setText(const EmptyStateText &text);

    [[nodiscard]] QString title() const { return m_title->text(); }

    /// Room for the text. The icon is shown only if there is more room.
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void actionTriggered();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void placeIcon();

    bool m_hasIcon = false;
    IconLabel *m_icon;
    QLabel *m_title;
    QLabel *m_detail;
    QPushButton *m_action;
};

} // namespace sb::console
