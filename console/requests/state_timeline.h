// Events, oldest first, each with what its actor has written.
#pragma once

#include "console/style/colours.h"
#include "shared/core/timestamp.h"

#include <vector>

#include <QGridLayout>
#include <QLabel>

namespace sb::console {

struct TimelineEntry
{
    /// Icon name for console/style/icon.h.
    QString icon = {};
    Tone tone = Tone::Muted;
    QString title = {};
    QString detail = {};
    core::Timestamp at = {};

    bool operator==(const TimelineEntry &) const = default;
};

class StateTimeline : public QWidget
{
    Q_OBJECT

public:
    explicit StateTimeline(QWidget *parent = nullptr);

    void show(const std::vector<TimelineEntry> &entries);

private:
    /// Updates the relative times.
    void renewTimes();
    void addEntry(const TimelineEntry &entry);

    QGridLayout *m_grid;
    std::vector<TimelineEntry> m_entries;
    /// One label per entry.
    std::vector<QLabel *> m_times;
};

} // namespace sb::console
