// Selectable multi-line text from other users. It is never interpreted as markup and never cut off.
// Invisible characters are displayed, but copied unchanged.
#pragma once

#include <functional>

#include <QHash>
#include <QTextEdit>
#include <QUrl>

namespace sb::console {

/// Opens a link of `linksIn` in the browser. A tool tip at `place` tells a failure.
void openLink(const QUrl &url, QWidget &place);

class TextBlock : public QTextEdit
{
    Q_OBJECT

public:
    explicit TextBlock(const QString &accessibleName, QWidget *parent = nullptr);

    /// With `hasLinks`, a click on a web address in the text opens it. With `open`, the whole text
    /// is a link that calls it. The keyboard reaches neither, so offer another way too.
    void show(const QString &text, bool hasLinks = false, const std::function<void()> &open = {});
    /// Set for names and paths, whose parts keep their order. Otherwise each paragraph has the
    /// direction of its script.
    void setIsName(bool isName);

    [[nodiscard]] int heightForWidth(int width) const override;
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    [[nodiscard]] QMimeData *createMimeDataFromSelection() const override;
    void changeEvent(QEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;

private:
    void markLinks();
    void forgetHeights();

    QString m_text;
    bool m_hasLinks = false;
    std::function<void()> m_open;
    /// Measured heights by width.
    mutable QHash<int, int> m_heights;
};

} // namespace sb::console
