// Draws a secret directly from its bytes, without an undo history.
#pragma once

#include "shared/core/secret_bytes.h"

#include <vector>

#include <QAbstractScrollArea>

namespace sb::console {

/// The placeholder for a hidden secret, regardless of its length.
inline constexpr QByteArrayView secretDots = "••••••••••••";

class SecretLines : public QAbstractScrollArea
{
    Q_OBJECT

public:
    explicit SecretLines(QWidget *parent = nullptr);

    /// Sets the value. While it's hidden, `cover` is drawn instead, or dots if `cover` is empty.
    void setValue(core::SecretBytes value, const QString &cover = {});
    void wipe();
    void setShown(bool isShown);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

    [[nodiscard]] bool isShown() const { return m_isShown; }

    [[nodiscard]] const core::SecretBytes &value() const { return m_value; }

    [[nodiscard]] bool isText() const { return m_isText; }

    /// True if what is drawn now needs no more than `shortWidth`.
    [[nodiscard]] bool isShort() const;
    [[nodiscard]] int shortWidth() const;

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Line
    {
        std::size_t from = 0;
        std::size_t size = 0;
    };

    [[nodiscard]] std::string_view drawn() const;
    void layOut();
    /// Returns the height of the text, limited to a maximum number of lines.
    [[nodiscard]] int heightNeeded() const;

    core::SecretBytes m_value;
    std::string m_cover;
    std::vector<Line> m_lines;
    bool m_isShown = false;
    bool m_isText = true;
};

} // namespace sb::console
