// The line at the bottom of a page that reports what just happened. Its space is always reserved,
// so a notice never covers or moves anything.
#pragma once

#include "console/widgets/icon_label.h"
#include "console/widgets/line_label.h"

#include <functional>
#include <optional>
#include <vector>

#include <QFrame>
#include <QPushButton>
#include <QTimer>

namespace sb::console {

/// Tells the user the result of an action, e.g. `Approved. 1 more approval is needed.`
struct Notice
{
    enum class Stay {
        AWhile,
        /// For something that is still going on.
        UntilReplaced,
        /// For an unexpected failure. Later notices only cover it temporarily.
        UntilClosed,
    };

    QString text = {};
    Tone tone = Tone::Good;
    /// Text of the button. Empty: no button.
    QString action = {};
    std::function<void()> run = {};
    /// Id of the object that the notice is about. Each object has at most one notice.
    QString subject = {};
    Stay stay = Stay::AWhile;
};

class NoticeBar final : public QFrame
{
    Q_OBJECT

public:
    explicit NoticeBar(QWidget *parent = nullptr);

    /// Lets the text wrap, for narrow spaces. The bar then only takes up space while it has a
    /// notice.
    void wrapText();

    /// Replaces the previous notice.
    void showNotice(const Notice &notice);
    /// Removes the notice about that object.
    void remove(const QString &subject);
    /// Removes the notice that `showNotice` would replace.
    void removeLatest();
    /// Removes the current notice if its `stay` is AWhile.
    void removeBrief();

    /// Returns the displayed notice. Its text is empty without one.
    [[nodiscard]] Notice shown() const;

private:
    void closeShown();
    void showNext();

    IconLabel *m_icon;
    LineLabel *m_text;
    QPushButton *m_action;
    std::optional<Notice> m_latest;
    /// The UntilClosed notices that are still open. The last one is shown while there is no
    /// `m_latest`.
    std::vector<Notice> m_unclosed;
    QTimer m_end;
};

} // namespace sb::console
