// A timeline of steps, oldest first, each with any text that its actor wrote.
#pragma once

#include "console/parts/action.h"
#include "console/style/colours.h"
#include "shared/core/timestamp.h"

#include <optional>
#include <vector>

#include <QLabel>
#include <QVBoxLayout>

namespace sb::console {

class TextBlock;

struct TimelineEntry
{
    /// A past step has a filled circle, an open one a ring, and a later one a dotted ring.
    enum class Kind { Past, Open, Later };

    Kind kind = Kind::Past;
    /// Icon name for console/style/icon.h.
    QString icon = {};
    Tone tone = Tone::Muted;
    Sentence title = {};
    /// Grey, below the title.
    QString note = {};
    /// Text that a person wrote, shown in a frame.
    QString detail = {};
    /// The people who can take this step.
    QStringList people = {};
    std::optional<core::Timestamp> at = {};
    /// Shown before the time.
    Action action = {};

    bool operator==(const TimelineEntry &) const = default;
};

/// Returns a widget with the names and their initials. With `isColumn`, each name gets its own
/// line.
[[nodiscard]] QWidget *makePeople(const QStringList &names, bool isColumn, QWidget *parent);

class Timeline final : public QWidget
{
    Q_OBJECT

public:
    explicit Timeline(QWidget *parent = nullptr);

    void setEntries(const std::vector<TimelineEntry> &entries);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    struct Step
    {
        TimelineEntry entry = {};
        QWidget *widget = nullptr;
        TextBlock *title = nullptr;
        ActionButton *action = nullptr;
        QLabel *time = nullptr;
    };

    /// Updates the relative times.
    void renewTimes();
    void addStep(const TimelineEntry &entry);

    QVBoxLayout *m_column;
    std::vector<Step> m_steps;
};

} // namespace sb::console
