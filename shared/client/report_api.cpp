#include "shared/client/report_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;

template <typename Report> struct ReportConversion
{
    static ApiResult<Report> of(const ApiResult<DocumentResponse> &response)
    {
        auto report = objectIn<Report>(response, api::objectFrom<Report>);
        if (report)
            report->nextCursor = response->nextCursor;
        return report;
    }
};

template <typename Row> struct Conversion<api::Report<Row>> : ReportConversion<api::Report<Row>>
{};

template <> struct Conversion<api::KnownValueReport> : ReportConversion<api::KnownValueReport>
{};

namespace {

auto reportAt(const char *route)
{
    return [route](const Query &query, const PageRequest &page) {
        return pageOf(contract::pathOf(route), page, filters(query));
    };
}

} // namespace

ReportApi::ReportApi(const BrokerClient &broker)
    : access(broker, reportAt(contract::routes::accessReport)),
      requests(broker, reportAt(contract::routes::requestsReport)),
      knownValues(broker, reportAt(contract::routes::knownValuesReport))
{}

QString votesText(const std::vector<api::ReportedVote> &votes, QString (*timeText)(core::Timestamp))
{
    QStringList texts;
    for (const api::ReportedVote &vote : votes)
        texts.append(vote.voter +
                     (vote.decision == "approve"_L1 ? " approved "_L1 : " rejected "_L1) +
                     timeText(vote.at) + (vote.counts ? ""_L1 : " (did not count)"_L1));
    return texts.join(", "_L1);
}

} // namespace sb::client
