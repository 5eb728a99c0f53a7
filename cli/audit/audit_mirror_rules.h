// Compares the server's audit events with a local copy. The copy is a log, and replaying its lines
// in order rebuilds what is known about each event.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/core/timestamp.h"

#include <array>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include <QJsonObject>
#include <QUuid>

namespace sb::cli {

/// The `type` of a line in the copy. Every line also has a timestamp in `at`.
enum class MirrorLine {
    /// A new `event`.
    Event,
    /// Four kinds of differences. `event` contains the event as the server sent it.
    Changed,
    Backdated,
    Future,
    Twice,
    /// A difference: the server no longer has the event with this `id`.
    Missing,
    /// An event that was missing is back on the server, for example after a restore.
    Back,
    /// A run that started at `at` compared all events from `since` onward.
    Checked,
    /// Someone accepted all earlier differences, and gave a `reason`.
    Accepted,
};

constexpr api::EnumNames<MirrorLine, 9> enumNames(MirrorLine)
{
    return {{{MirrorLine::Event, u"event"},
             {MirrorLine::Changed, u"changed"},
             {MirrorLine::Backdated, u"backdated"},
             {MirrorLine::Future, u"future"},
             {MirrorLine::Twice, u"twice"},
             {MirrorLine::Missing, u"missing"},
             {MirrorLine::Back, u"back"},
             {MirrorLine::Checked, u"checked"},
             {MirrorLine::Accepted, u"accepted"}}};
}

/// Returns the members of an event that never change. Moving the database changes `position`,
/// renaming an actor changes `actor_display`, and an upgrade may add members.
[[nodiscard]] QJsonObject lastingPartOf(const QJsonObject &event);

/// An event's fingerprint, which is all that we keep in memory.
struct EventPrint
{
    using Hash = std::array<char, 32>;

    QUuid id = {};
    core::Timestamp time = {};
    Hash hash = {};
};

/// Returns the event's fingerprint, or std::nullopt if its ID or time is invalid.
[[nodiscard]] std::optional<EventPrint> printOfEvent(const QJsonObject &event);

/// A difference between the server and the copy. Lines are identified by their offset in the file.
struct MirrorDifference
{
    MirrorLine type = MirrorLine::Changed;
    qint64 line = 0;
    /// The line with the previous version of the event, if any.
    std::optional<qint64> earlierLine = {};
};

class MirrorState
{
public:
    /// Updates the state with a line of the copy. Returns false if the line is invalid.
    [[nodiscard]] bool apply(const QJsonObject &line, qint64 offset, core::Timestamp now);

    /// Returns the type of line to append for an event in the current export, or std::nullopt if
    /// there is nothing new to record.
    [[nodiscard]] std::optional<MirrorLine> compare(const EventPrint &event,
                                                    core::Timestamp now) const;
    /// Records that the current export contained this event. If compare() returned a line type for
    /// the event, apply that line first.
    void markExported(const QUuid &id);
    [[nodiscard]] bool isExported(const QUuid &id) const;
    /// Returns the events that the current export lacks and that aren't marked as missing yet, in
    /// the copy's order.
    [[nodiscard]] std::vector<QUuid> missingSince(core::Timestamp since) const;

    /// Returns the differences that haven't been accepted. They remain even if the server reverts
    /// them.
    [[nodiscard]] const std::vector<MirrorDifference> &differences() const { return m_differences; }

private:
    /// The most recent version of an event that the server sent.
    struct Known
    {
        core::Timestamp time = {};
        EventPrint::Hash hash = {};
        qint64 line = 0;
        bool isMissing = false;
        bool isExported = false;
    };

    struct Period
    {
        core::Timestamp since = {};
        core::Timestamp until = {};
    };

    [[nodiscard]] bool applyEvent(MirrorLine type, const QJsonObject &line, qint64 offset);
    [[nodiscard]] bool applyPresence(MirrorLine type, const QJsonObject &line, qint64 offset);
    [[nodiscard]] bool applyCheck(const QJsonObject &line, core::Timestamp now);

    /// Not a hash table, because the server chooses the keys and could force collisions.
    std::map<QUuid, Known> m_events;
    std::set<EventPrint::Hash> m_sentTwice;
    /// Periods for which the copy is complete. Any new event dated within one of them is backdated.
    std::vector<Period> m_closed;
    std::vector<MirrorDifference> m_differences;
};

} // namespace sb::cli
