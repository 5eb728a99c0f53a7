// Typed client for the reports for auditors.
#pragma once

#include "shared/api/known_value.h"
#include "shared/api/reports.h"
#include "shared/client/typed_response.h"

namespace sb::client {

class ReportApi
{
public:
    /// `broker` must outlive this object.
    explicit ReportApi(const BrokerClient &broker);

    /// The query has the filters. Empty values do not filter.
    const Method<api::Report<api::AccessReportRow>, Query, PageRequest> access;
    const Method<api::Report<api::RequestReportRow>, Query, PageRequest> requests;
    const Method<api::KnownValueReport, Query, PageRequest> knownValues;
};

/// Returns e.g. `bo@example.org approved 2026-07-01T09:30:00Z`, with commas between the votes.
/// `timeText` writes the times.
[[nodiscard]] QString votesText(const std::vector<api::ReportedVote> &votes,
                                QString (*timeText)(core::Timestamp));

} // namespace sb::client
