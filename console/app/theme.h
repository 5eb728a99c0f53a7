// The application's palette, style sheet and fonts, for the light and dark themes.
#pragma once

#include "console/session/profile_store.h"

#include <QObject>
#include <QPalette>

namespace sb::console {

class Theme : public QObject
{
    Q_OBJECT

public:
    /// Stores the system palette before apply() replaces it.
    explicit Theme(QObject *parent = nullptr);

    void apply(ThemeChoice choice);

    [[nodiscard]] bool isDark() const { return m_isDark; }

private:
    [[nodiscard]] bool systemIsDark() const;
    void paint(bool dark);

    bool m_systemIsDark;
    bool m_isDark = false;
    ThemeChoice m_choice = ThemeChoice::System;
};

} // namespace sb::console
