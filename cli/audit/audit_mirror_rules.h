// Compares the server's audit events with what a copy knows. The copy is a log: its lines, applied
// in their order, give that knowledge.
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

/// The `type` of a line of the copy. Every line also has the time `at`.
enum class MirrorLine {
    /// A new `event`.
    Event,
    /// Differences, with the `event` as the server has sent it.
    Changed,
    Backdated,
    Future,
    Twice,
    /// A difference: the server no longer has the event with this `id`.
    Missing,
    /// It has that event again, as after a restore.
    Back,
    /// A run that began `at` has compared all events `since`.
    Checked,
    /// Somebody has accepted all differences above, for a `reason`.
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

/// Returns the members of an event that never change. A move of the database changes `position`,
/// a new name `actor_display`, and an upgrade may add members.
[[nodiscard]] QJsonObject lastingPartOf(const QJsonObject &event);

/// What stays in memory of an event.
struct EventPrint
{
    using Hash = std::array<char, 32>;

    QUuid id = {};
    core::Timestamp time = {};
    Hash hash = {};
};

/// Returns nullopt without a valid ID and time.
[[nodiscard]] std::optional<EventPrint> printOfEvent(const QJsonObject &event);

/// Lines are named by their offset in the file.
struct MirrorDifference
{
    MirrorLine type = MirrorLine::Changed;
    qint64 line = 0;
    /// The line that had the event before, if there is one.
    std::optional<qint64> earlierLine = {};
};

class MirrorState
{
public:
    /// Returns false if that is no line of a copy.
    [[nodiscard]] bool apply(const QJsonObject &line, qint64 offset, core::Timestamp now);

    /// Returns the line that an event of the running export needs, or nullopt if it is no news.
    [[nodiscard]] std::optional<MirrorLine> compare(const EventPrint &event,
                                                    core::Timestamp now) const;
    /// The running export has had this event. Its line, if it needs one, must be applied.
    void markExported(const QUuid &id);
    [[nodiscard]] bool isExported(const QUuid &id) const;
    /// Returns the events that the export has newly left out, in the order of the copy.
    [[nodiscard]] std::vector<QUuid> missingSince(core::Timestamp since) const;

    /// Those that nobody has accepted. They stay even if the server undoes them.
    [[nodiscard]] const std::vector<MirrorDifference> &differences() const { return m_differences; }

private:
    /// The event as the server has last sent it.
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

    /// No hash table, because the server chooses the keys.
    std::map<QUuid, Known> m_events;
    std::set<EventPrint::Hash> m_sentTwice;
    /// The copy has all events of these periods, so no honest one can follow.
    std::vector<Period> m_closed;
    std::vector<MirrorDifference> m_differences;
};

} // namespace sb::cli
