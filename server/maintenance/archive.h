// The kinds of records in an archive of old data.
#pragma once

#include <array>

#include <QtGlobal>

namespace sb::domain {

enum class ArchiveKind { Request, Job, AuditEvent };

/// The order of the kinds in the file. Requests come first, because a request's audit events can't
/// be deleted while the request exists.
inline constexpr std::array archiveKinds{ArchiveKind::Request, ArchiveKind::Job,
                                         ArchiveKind::AuditEvent};

/// Record counts. Jobs that belong to a request are archived as part of it, and don't count as
/// jobs.
struct ArchiveCounts
{
    qint64 requests = 0;
    qint64 jobs = 0;
    qint64 auditEvents = 0;

    bool operator==(const ArchiveCounts &) const = default;

    [[nodiscard]] qint64 all() const { return requests + jobs + auditEvents; }

    [[nodiscard]] qint64 &of(ArchiveKind kind)
    {
        return kind == ArchiveKind::Request ? requests
               : kind == ArchiveKind::Job   ? jobs
                                            : auditEvents;
    }
};

} // namespace sb::domain
