// A note: a sentence on a coloured background, with at most one button. Its tone sets the colour.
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

    /// Shows the message, with a button if `action` is set. `details` are hidden behind a “Details”
    /// link, so never use them to warn that a change weakens a rule or widens access.
    void showMessage(Tone tone, const Sentence &text, const QString &action = {},
                     const QString &details = {});

    /// Adjusts the margins for a framed button that the owner adds, so that the text is centred
    /// next to it.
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
