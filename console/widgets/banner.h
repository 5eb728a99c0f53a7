// A note: a sentence on a coloured ground, with at most one button. Red warns, blue informs, and
// amber is production.
#pragma once

#include "console/widgets/icon_label.h"
#include "console/widgets/text_block.h"

#include <QFrame>
#include <QPushButton>

namespace sb::console {

class Banner : public QFrame
{
    Q_OBJECT

public:
    explicit Banner(QWidget *parent = nullptr);

    /// Without an `action`, no button is shown.
    void show(Tone tone, const Sentence &text, const QString &action = {});

    /// For a button with a frame that the owner adds. The text then stands at its middle.
    void makeRoomForButton(bool hasButton);

    [[nodiscard]] QString text() const { return m_text->text(); }

Q_SIGNALS:
    void actionTriggered();

private:
    IconLabel *m_icon;
    TextBlock *m_text;
    QPushButton *m_action;
};

} // namespace sb::console
