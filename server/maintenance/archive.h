// What an archive of old data holds.
#pragma once

#include <array>

#include <QtGlobal>

namespace sb::domain {

enum class ArchiveKind { Request, Job, AuditEvent };

/// In the order of the file. Requests come first, because their audit events stay as long as they
/// do.
inline constexpr std::array archiveKinds{ArchiveKind::Request, ArchiveKind::Job,
                                         ArchiveKind::AuditEvent};

/// Numbers of records. Jobs of requests are parts of these, and do not count as jobs.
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
