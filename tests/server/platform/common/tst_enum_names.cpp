// Conversion of enum values to names and back.
#include "server/requests/access_request.h"
#include "shared/api/agent.h"
#include "shared/api/audit_event.h"
#include "shared/api/job.h"
#include "shared/api/project.h"
#include "shared/api/user.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::domain;

namespace {

/// `names` are in the order of the enumerators.
template <typename Enum>
bool roundTrips(const QStringList &names, std::optional<Enum> (*fromText)(QStringView))
{
    for (qsizetype i = 0; i < names.size(); ++i) {
        const auto value = Enum(int(i));
        if (toName(value) != names[i] || fromText(names[i]) != value)
            return false;
    }
    return !fromText(u"") && !fromText(u"no such word") && !fromText(names[0].toUpper()) &&
           !fromText(QString(u' ' + names[0]));
}

} // namespace

class TestEnumNames : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void everyEnumeratorRoundTripsThroughItsName()
    {
        QVERIFY(roundTrips<RequestType>(QStringList{u"patch"_s, u"read"_s}, &api::fromName));
        QVERIFY(roundTrips<RequestStatus>(QStringList{u"pending"_s, u"approved"_s, u"rejected"_s,
                                                      u"cancelled"_s, u"executed"_s, u"failed"_s,
                                                      u"expired"_s},
                                          &api::fromName));
        QVERIFY(roundTrips<Decision>(QStringList{u"approve"_s, u"reject"_s}, &api::fromName));
        QVERIFY(roundTrips<api::JobType>(
            QStringList{u"patch"_s, u"read"_s, u"discover"_s, u"revoke"_s}, &api::fromName));
        QVERIFY(roundTrips<api::JobStatus>(
            QStringList{u"queued"_s, u"claimed"_s, u"succeeded"_s, u"failed"_s, u"expired"_s},
            &api::fromName));
        QVERIFY(roundTrips<api::AgentStatus>(QStringList{u"active"_s, u"stale"_s, u"revoked"_s},
                                             &api::fromName));
        QVERIFY(roundTrips(QStringList{u"person"_s, u"service"_s},
                           &sb::api::fromName<sb::api::UserKind>));
        QVERIFY(roundTrips(QStringList{u"active"_s, u"archived"_s},
                           &sb::api::fromName<sb::api::ProjectStatus>));
        QVERIFY(roundTrips(QStringList{u"dev"_s, u"staging"_s, u"uat"_s, u"prod"_s, u"other"_s},
                           &sb::api::fromName<sb::api::EnvironmentType>));
        QVERIFY(roundTrips<api::AuditStatus>(QStringList{u"success"_s, u"failure"_s, u"denied"_s},
                                             &api::fromName));
    }
};

QTEST_APPLESS_MAIN(TestEnumNames)
#include "tst_enum_names.moc"
