// Steps along a line, oldest first, each with what its actor has written.
#pragma once

#include "console/style/colours.h"
#include "console/style/sentence.h"
#include "shared/core/timestamp.h"

#include <optional>
#include <vector>

#include <QLabel>
#include <QVBoxLayout>

namespace sb::console {

struct TimelineEntry
{
    /// A past step has a filled circle, an open one a ring, and a later one a dotted ring.
    enum class Kind { Past, Open, Later };

    Kind kind = Kind::Past;
    /// Icon name for console/style/icon.h.
    QString icon = {};
    Tone tone = Tone::Muted;
    Sentence title = {};
    QString detail = {};
    /// Those who can take the step.
    QStringList people = {};
    std::optional<core::Timestamp> at = {};

    bool operator==(const TimelineEntry &) const = default;
};

class Timeline final : public QWidget
{
    Q_OBJECT

public:
    explicit Timeline(QWidget *parent = nullptr);

    void show(const std::vector<TimelineEntry> &entries);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    struct Step
    {
        TimelineEntry entry = {};
        QWidget *widget = nullptr;
        QLabel *time = nullptr;
    };

    /// Updates the relative times.
    void renewTimes();
    void addStep(const TimelineEntry &entry);

    QVBoxLayout *m_column;
    std::vector<Step> m_steps;
};

} // namespace sb::console
