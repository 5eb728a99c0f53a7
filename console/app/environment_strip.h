// Strip with the current environment, server and user, in the colour of the environment.
#pragma once

#include "console/style/colours.h"

#include <QFrame>
#include <QLabel>
#include <QToolButton>

namespace sb::console {

class EnvironmentStrip : public QFrame
{
    Q_OBJECT

public:
    explicit EnvironmentStrip(QWidget *parent = nullptr);

    /// `word` names the kind of environment, e.g. `Production`.
    void show(const QString &word, Tone tone, const QString &place, const QString &person);

    /// A click on the name of the user opens the menu.
    void setAccountMenu(QMenu &menu) { m_person->setMenu(&menu); }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Tone m_tone = Tone::Muted;
    QLabel *m_word;
    QLabel *m_place;
    QToolButton *m_person;
};

} // namespace sb::console
