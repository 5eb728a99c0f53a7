// A note: a sentence on a coloured ground, with at most one button. Its tone sets the colour.
#pragma once

#include "console/widgets/icon_label.h"
#include "console/widgets/text_block.h"

#include <QBoxLayout>
#include <QFrame>
#include <QPushButton>

namespace sb::console {

class Banner : public QFrame
{
    Q_OBJECT

public:
    explicit Banner(QWidget *parent = nullptr);

    /// Without an `action`, no button is shown. `details` stay behind the link “Details”, so
    /// nothing that weakens a rule or widens access belongs there.
    void showMessage(Tone tone, const Sentence &text, const QString &action = {},
                     const QString &details = {});

    /// For a button with a frame that the owner adds. The text then stands at its middle.
    void makeRoomForButton(bool hasButton);

    [[nodiscard]] QString text() const { return m_sentence.text; }

    [[nodiscard]] QString details() const { return m_details; }

Q_SIGNALS:
    void actionTriggered();
    void detailsToggled();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showText();
    void placeAction();

    Sentence m_sentence;
    QString m_details;
    bool m_showsDetails = false;
    QBoxLayout *m_middle = new QHBoxLayout;
    IconLabel *m_icon;
    TextBlock *m_text;
    QPushButton *m_action;
};

} // namespace sb::console
