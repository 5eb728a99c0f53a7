// Selectable multi-line text from other users. It is never interpreted as markup and never cut off.
// Invisible characters are displayed, but copied unchanged. The Tab key stops at each link.
#pragma once

#include "console/style/sentence.h"

#include <functional>

#include <QHash>
#include <QTextEdit>

namespace sb::console {

class TextBlock : public QTextEdit
{
    Q_OBJECT

public:
    explicit TextBlock(const QString &accessibleName, QWidget *parent = nullptr);

    /// With `hasLinks`, URLs in the text become links. `open` is called for the sentence's
    /// Emphasis::Link range. If the sentence has no marks, `open` makes the whole text a link.
    void setSentence(const Sentence &sentence, bool hasLinks = false,
                     const std::function<void()> &open = {});

    [[nodiscard]] const QString &text() const { return m_sentence.text; }

    /// Limits the width to that of the unwrapped text, so that the next widget follows it closely.
    void fitWidthToText();

    /// Set this for names and paths. It forces left-to-right layout, so that their segments keep
    /// their order. Otherwise, each paragraph follows the direction of its script.
    void setIsName(bool isName);

    [[nodiscard]] int heightForWidth(int width) const override;
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    [[nodiscard]] QMimeData *createMimeDataFromSelection() const override;
    void changeEvent(QEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    bool focusNextPrevChild(bool next) override;

private:
    struct Link
    {
        QTextCursor range = {};
        QString address = {};
    };

    void applyMarks();
    /// Highlights the link at this index. An out-of-range index highlights none.
    void focusLink(qsizetype number);
    void follow(const QString &address);
    void forgetHeights();

    Sentence m_sentence;
    bool m_hasLinks = false;
    bool m_fitsWidth = false;
    std::function<void()> m_open;
    std::vector<Link> m_links;
    qsizetype m_focusedLink = -1;
    /// Measured heights by width.
    mutable QHash<int, int> m_heights;
};

} // namespace sb::console
