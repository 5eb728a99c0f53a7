// Steps along a line, oldest first, each with what its actor has written.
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
    /// The words of a person, in a frame.
    QString detail = {};
    /// Those who can take the step.
    QStringList people = {};
    std::optional<core::Timestamp> at = {};
    /// Stands before the time.
    Action action = {};

    bool operator==(const TimelineEntry &) const = default;
};

/// Returns a widget with the names and their initials. `isColumn` gives each name a line.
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
