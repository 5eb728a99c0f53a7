// A collapsible group of rarely used fields, with a header line that names them and summarizes
// their values.
#pragma once

#include "console/widgets/line_label.h"

#include <QFormLayout>
#include <QFrame>
#include <QToolButton>

namespace sb::console {

/// Returns a layout with each label above its field.
[[nodiscard]] QFormLayout *makeFormLayout();

class Fold final : public QFrame
{
    Q_OBJECT

public:
    /// `name` is the button's object name, and `tip` describes what the button reveals.
    Fold(const QString &name, const QString &title, const QString &tip, QWidget *parent);

    [[nodiscard]] QToolButton &button() { return *m_button; }

    [[nodiscard]] QFormLayout &form() { return *m_form; }

    void setSummary(const QString &text);

    /// Opens each fold that hides `field`.
    static void uncover(const QWidget &field);

private:
    QToolButton *m_button;
    LineLabel *m_summary;
    QFormLayout *m_form;
};

} // namespace sb::console
