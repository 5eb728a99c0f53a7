// A server for the tests of protected folders.
#pragma once

#include "tests/support/broker/played_agent.h"
#include "tests/support/broker/secret_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace sb::test::protection {

using namespace Qt::StringLiterals;

inline const QString prod = u"shop/prod/"_s;

inline QJsonObject parsed(const QByteArray &members)
{
    const QJsonDocument document = QJsonDocument::fromJson("{" + members + "}");
    if (!document.isObject())
        qFatal("no JSON: %s", members.constData());
    return document.object();
}

/// A store `eu` with secrets, and three people without a role.
class Shop : public SecretFixture
{
public:
    explicit Shop(const std::function<void(config::ServerConfig &)> &adjust = {})
        : SecretFixture(adjust), eu(*this, test::servedVault(u"eu"_s, u"kv"_s))
    {
        eu.discover({{u"shop/prod/db"_s, 1}, {u"shop/prod/pay/key"_s, 1}, {u"shop/dev/db"_s, 1}});
        for (const QString &name : {u"ben"_s, u"eva"_s, u"kim"_s})
            addUser(name);
    }

    /// `members` replace those of a call for two approvals by Ben and Eva.
    Reply protect(const QByteArray &members = {}, const QString &folder = prod,
                  const QString &who = u"admin"_s)
    {
        QJsonObject body =
            parsed(R"("approvers":["ben@example.org"," Eva@example.org"],"approvals":2)");
        body.insert(u"folder"_s, folder);
        const QJsonObject more = parsed(members);
        for (auto member = more.begin(); member != more.end(); ++member)
            body.insert(member.key(), member.value());
        return send("POST", u"/protections"_s, body, who);
    }

    /// Returns the codes of a dry run's objections.
    QStringList objections(const QByteArray &members = {}, const QString &folder = prod)
    {
        const Reply tried =
            protect(R"("dry_run":true)"_ba + (members.isEmpty() ? "" : ",") + members, folder);
        return tried.status == 200 ? test::eachOf(tried.json()[u"objections"], u"code"_s)
                                   : QStringList{tried.error()};
    }

    QString make(const QString &path, const QJsonObject &body)
    {
        return create(path, body).value("id"_L1).toString();
    }

    /// Makes a policy with a workflow of the same name.
    void addRule(const QString &name, const QByteArray &workflow, const QByteArray &selector,
                 int priority)
    {
        QJsonObject rules = parsed(workflow);
        rules.insert(u"name"_s, name);
        create(u"/policies"_s, {{u"name"_s, name},
                                {u"workflow_id"_s, make(u"/workflows"_s, rules)},
                                {u"selector"_s, parsed(selector)},
                                {u"priority"_s, priority}});
    }

    void addEnvironment(const QString &name, const QString &prefix)
    {
        const QString project = make(u"/projects"_s, {{u"name"_s, u"old"_s}});
        const QString id =
            make(u"/environments"_s, {{u"name"_s, name}, {u"project_id"_s, project}});
        const QJsonObject target{{u"provider_type"_s, u"vault"_s},
                                 {u"secret_ref_prefix"_s, prefix}};
        QCOMPARE(
            send("PUT", u"/environments/%1/targets"_s.arg(id), {{u"targets"_s, QJsonArray{target}}})
                    .status /
                100,
            2);
    }

    QString ask(const QString &ref, const QJsonObject &more = {})
    {
        return submit(readOf(ref, {u"K"_s}, more)).value("id"_L1).toString();
    }

    bool approves(const QString &who, const QString &id)
    {
        return send("POST", u"/requests/%1/approve"_s.arg(id), {}, who).status == 200;
    }

    /// Returns the name of the workflow that a real request gets.
    QString workflowOf(const QString &ref, const QJsonObject &more = {})
    {
        return value("SELECT w.name FROM access_requests r JOIN workflow_definitions w ON w.id = "
                     "r.workflow_id WHERE r.id = '" +
                     ask(ref, more).toLatin1() + "'");
    }

    QStringList notes() { return test::eachOf(read(u"/policies/lint?notes=true"_s), u"detail"_s); }

    [[nodiscard]] QString objects() const
    {
        QStringList all;
        for (const QByteArray table :
             {"projects", "environments", "environment_targets", "roles", "user_roles",
              "group_roles", "workflow_definitions", "policy_rules", "protections"})
            all.append(
                value("SELECT md5(coalesce(string_agg(t::text, '' ORDER BY t::text), '')) FROM " +
                      table + " t"));
        return all.join(u' ') + QString::number(count("audit_events WHERE status = 'success' AND "
                                                      "action ~ '^(role|policy|protection)'"));
    }

    test::PlayedAgent eu;
};

} // namespace sb::test::protection

#define VERIFY_STATUS(call, wanted)                                                                \
    do {                                                                                           \
        const Reply &checked = (call);                                                             \
        QVERIFY2(checked.status == (wanted), checked.body.constData());                            \
    } while (false)
