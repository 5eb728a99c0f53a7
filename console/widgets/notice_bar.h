// Line at the bottom of a page that tells what has just happened. Its room is always kept free, so
// a notice covers nothing and moves nothing.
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
        /// For a failure that the user does not expect. It returns after later notices.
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

    /// Lets the text have several lines, for a narrow place. The bar then takes room only while it
    /// has a notice.
    void wrapText();

    /// Replaces the previous notice.
    void showNotice(const Notice &notice);
    /// Removes the notice about that object.
    void remove(const QString &subject);
    /// Removes the notice that `showNotice` would replace.
    void removeLatest();
    /// Removes a notice that would stay only a while.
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
    /// Notices that wait to be closed. The last one is shown while there is no `m_latest`.
    std::vector<Notice> m_unclosed;
    QTimer m_end;
};

} // namespace sb::console
