// A client can send back what it has read, although answers leave out empty members.
#include "tests/support/broker/secret_fixture.h"

#include <map>

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestObjectsSentBack : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void minimalObjectOfEachTypeRoundTripsThroughPut()
    {
        test::SecretFixture fixture;
        const auto make = [&](const QString &list, QJsonObject members = {}) {
            members.insert(u"name"_s, u"a"_s);
            return fixture.create(list, members).value("id"_L1).toString();
        };
        const QString workflow = make(u"/workflows"_s);
        const QString project = make(u"/projects"_s);
        const QJsonObject user = fixture.create(u"/users"_s, {{u"email"_s, u"a@example.org"_s}});
        fixture.sql("INSERT INTO stores (provider_type, name) VALUES ('file', 'a')");
        const std::map<QString, QStringList> routes{
            {u"/roles/"_s + make(u"/roles"_s), {u""_s, u"/permissions"_s}},
            {u"/workflows/"_s + workflow, {u""_s}},
            {u"/policies/"_s + make(u"/policies"_s, {{u"workflow_id"_s, workflow}}), {u""_s}},
            {u"/projects/"_s + project, {u"/status"_s}},
            {u"/environments/"_s + make(u"/environments"_s, {{u"project_id"_s, project}}),
             {u"/targets"_s, u"/type"_s}},
            {u"/users/"_s + user.value("id"_L1).toString(), {u""_s, u"/enabled"_s}},
            {u"/stores/"_s + fixture.value("SELECT id FROM stores"), {u"/discovery"_s}}};
        for (const auto &[path, parts] : routes) {
            for (const QString &part : parts) {
                const test::Reply reply =
                    fixture.send("PUT", path + part, fixture.read(path).toObject());
                QVERIFY2(reply.status / 100 == 2,
                         qPrintable(path + part + QString::fromUtf8(reply.body)));
            }
        }
    }

    void roleUpdateKeepsOmittedDescription()
    {
        test::SecretFixture fixture;
        const QJsonObject role =
            fixture.create(u"/roles"_s, {{u"name"_s, u"a"_s}, {u"description"_s, u"Stays."_s}});
        const QString path = u"/roles/"_s + role.value("id"_L1).toString();
        QCOMPARE(
            fixture.send("PUT", path, {{u"permissions"_s, QJsonArray{u"secret.list"_s}}}).status,
            204);
        QCOMPARE(fixture.read(path)[u"description"].toString(), u"Stays."_s);
    }
};

QTEST_GUILESS_MAIN(TestObjectsSentBack)
#include "tst_objects_sent_back.moc"
