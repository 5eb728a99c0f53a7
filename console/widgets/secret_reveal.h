// Shows one secret value. The value is hidden by default and whenever the window loses the focus.
// It is drawn without an undo history and wiped afterwards.
#pragma once

#include "console/widgets/secret_holder.h"
#include "shared/core/secret_bytes.h"

#include <vector>

#include <QAbstractScrollArea>
#include <QLabel>
#include <QPushButton>

namespace sb::console {

/// Draws a secret directly from its bytes.
class SecretLines : public QAbstractScrollArea
{
    Q_OBJECT

public:
    explicit SecretLines(QWidget *parent = nullptr);

    void show(core::SecretBytes value);
    void wipe();
    void setShown(bool isShown);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

    [[nodiscard]] bool isShown() const { return m_isShown; }

    [[nodiscard]] const core::SecretBytes &value() const { return m_value; }

    [[nodiscard]] bool isText() const { return m_isText; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Line
    {
        std::size_t from = 0;
        std::size_t size = 0;
    };

    void layOut();
    /// Returns the height of the text, up to some lines.
    [[nodiscard]] int heightNeeded() const;

    core::SecretBytes m_value;
    std::vector<Line> m_lines;
    bool m_isShown = false;
    bool m_isText = true;
};

class SecretReveal : public QWidget, public SecretHolder
{
    Q_OBJECT

public:
    explicit SecretReveal(QWidget *parent = nullptr);

    /// Leaves out the title, for lists of values.
    void setCompact();

    /// `name` is the displayed name of the value. The value stays hidden.
    void show(const QString &name, core::SecretBytes value);
    /// Shows the value if the user is looking at this window.
    void uncover();
    /// A copy on the clipboard keeps its time.
    void wipe();
    void conceal();
    void forget() override;
    /// Copies a text that contains the value, with the same care as the value itself. It stays
    /// on the clipboard for the usual time, or for `atLeast`.
    void copyText(const core::SecretBytes &text, std::chrono::milliseconds atLeast = {});

    [[nodiscard]] SecretLines &lines() { return *m_lines; }

    /// True when the value would be lost: it was neither copied nor saved.
    [[nodiscard]] bool isUntouched() const;

Q_SIGNALS:
    /// The window was locked while a value was shown.
    void forgotten();
    void copied();
    /// The user has saved the value in a file.
    void saved();

protected:
    bool event(QEvent *event) override;

private:
    void setShown(bool isShown);
    void copy();
    void noteCleared();
    void save();
    void showState();

    QLabel *m_title;
    SecretLines *m_lines;
    QPushButton *m_toggle;
    QPushButton *m_copy;
    QPushButton *m_save;
    QLabel *m_note;
    /// The user has copied or saved the value.
    bool m_isTouched = false;
};

} // namespace sb::console
