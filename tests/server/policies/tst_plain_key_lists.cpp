// A workflow's list of plain keys: how it's saved and audited, and that it never spreads.
#include "tests/server/policies/protected_shop.h"

using namespace sb;
using namespace sb::test::protection;
using test::Reply;

class TestPlainKeyLists : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase() { m_shop = std::make_unique<Shop>(); }

    void cleanup()
    {
        m_shop->sql("UPDATE workflow_definitions SET plain_keys = '[]' WHERE is_default");
    }

    void cleanupTestCase() { m_shop.reset(); }

    void addingKeyIsAuditedAsWeakeningAndOmittingListKeepsIt()
    {
        const auto weakenings = [this] {
            return m_shop->count("audit_events WHERE action = 'protection.weaken'");
        };
        const auto before = weakenings();
        VERIFY_STATUS(setKeys(standard, {u"LOG_LEVEL"_s, u"API_URL"_s}), 200);
        QCOMPARE(weakenings(), before + 1);
        QCOMPARE(m_shop->count(R"(audit_events WHERE action = 'workflow.update'
            AND metadata -> 'after' -> 'plain_keys' = '["API_URL", "LOG_LEVEL"]')"),
                 1);
        QVERIFY(m_shop->send("GET", u"/audit-events?action=workflow.update"_s, {})
                    .body.contains("none → API_URL, LOG_LEVEL"));

        QJsonObject workflow = m_shop->read(pathOf(standard)).toObject();
        workflow.remove(u"plain_keys"_s);
        workflow.insert(u"remind_after_seconds"_s, 600);
        QCOMPARE(m_shop->send("PUT", pathOf(standard), workflow).status / 100, 2);
        QCOMPARE(keysOf(standard), (QStringList{u"API_URL"_s, u"LOG_LEVEL"_s}));
        QCOMPARE(weakenings(), before + 1);
    }

    void failIfWeakerRefusesNewKey()
    {
        const QJsonObject put{{u"method"_s, u"PUT"_s},
                              {u"path"_s, QString(u"/api/v1"_s + pathOf(standard))},
                              {u"body"_s, withKeys(standard, {u"A"_s})}};
        VERIFY_STATUS(m_shop->send("POST", u"/apply"_s,
                                   {{u"calls"_s, QJsonArray{put}}, {u"fail_if_weaker"_s, true}}),
                      409);
        QCOMPARE(keysOf(standard), QStringList());
    }

    void pendingReadCanBeApprovedAfterKeyIsRemoved()
    {
        VERIFY_STATUS(setKeys(standard, {u"K"_s}), 200);
        const QString id = m_shop->ask(u"shop/dev/db"_s);
        const Reply hidden = setKeys(standard, {});
        QVERIFY2(hidden.body.contains("replace any that are sensitive") &&
                     !hidden.body.contains("corrected"),
                 hidden.body.constData());
        QVERIFY(m_shop->approves(u"approver"_s, id));
    }

    void listOfUnusedWorkflowIsReportedAsHavingNoEffect()
    {
        const QJsonValue effect =
            m_shop->create(u"/workflows"_s, parsed(R"("name":"unused","plain_keys":["A"])"))
                .value("effect"_L1);
        QCOMPARE(effect[u"is_weaker"], false);
        QVERIFY(effect[u"plain_lines"][0].toString().contains(u"“unused” have no effect yet"));
    }

    void keyNamedLikeASecretGetsOneWarningWhenItIsAdded()
    {
        const auto warningsOf = [this](const QString &workflow, const QStringList &keys) {
            return test::textsOf(setKeys(workflow, keys).json()["effect"_L1]["plain_lines"_L1])
                .filter(u"Warning"_s)
                .join(u'\n');
        };
        QStringList keys =
            u"API_URL BYPASS_CACHE KEY_PREFIX MAX_TOKENS HOTKEY DB_PASSWORD"_s.split(u' ');
        QCOMPARE(warningsOf(standard, keys), u"Warning: “DB_PASSWORD” looks like a secret. Only "
                                             u"make it plain if it isn't sensitive."_s);
        keys += u"API_TOKEN SMTP_PASS client-secret signingKey"_s.split(u' ');
        QCOMPARE(warningsOf(standard, keys),
                 u"Warning: “API_TOKEN”, “SMTP_PASS”, “client-secret” and “signingKey” look like "
                 u"secrets. Only make them plain if they aren't sensitive."_s);
        QCOMPARE(warningsOf(standard, {}), QString());

        m_shop->create(u"/workflows"_s, parsed(R"("name":"idle")"));
        QVERIFY(warningsOf(u"idle"_s, {u"apikey"_s}).contains(u"“apikey” looks like a secret"));
    }

    void protectionNeitherCopiesNorFollowsList()
    {
        VERIFY_STATUS(setKeys(standard, {u"A"_s}), 200);
        const Reply saved = m_shop->protect();
        VERIFY_STATUS(saved, 200);
        QVERIFY2(saved.body.contains("“A” becomes hidden in"), saved.body.constData());
        QCOMPARE(keysOf(u"shop/prod"_s), QStringList());

        VERIFY_STATUS(setKeys(standard, {u"A"_s, u"B"_s}), 200);
        QCOMPARE(keysOf(u"shop/prod"_s), QStringList());

        const Reply tried = unprotect(prod, R"("dry_run":true)");
        QVERIFY2(tried.body.contains("“A” and “B” become plain in"), tried.body.constData());
    }

    void protectAddsKeysAndNeverRemovesThem()
    {
        const QString folder = u"crm/prod/"_s;
        const QString name = u"crm/prod"_s;
        QVERIFY(m_shop->objections(R"("plain_keys":["B"])", folder).contains(u"weaker"_s));
        VERIFY_STATUS(protectAnyway(folder, R"("plain_keys":["B"])"), 200);
        VERIFY_STATUS(m_shop->protect(R"("anyway":true,"plain_keys":["A"])", folder), 409);
        VERIFY_STATUS(protectAnyway(folder, R"("plain_keys":["A","A"])"), 200);
        VERIFY_STATUS(protectAnyway(folder, R"("approvals":1)"), 200);
        QCOMPARE(keysOf(name), (QStringList{u"A"_s, u"B"_s}));
        QCOMPARE(m_shop->notes().filter(name).filter(u"overrides"_s), QStringList());

        const Reply invalid = protectAnyway(folder, R"("plain_keys":["*"])");
        VERIFY_STATUS(invalid, 422);
        QVERIFY(invalid.body.contains("/plain_keys"));

        VERIFY_STATUS(protectAnyway(folder + u"eu/"_s, R"("approvals":1)"), 200);
        QCOMPARE(keysOf(name + u"/eu"_s), QStringList());
        QVERIFY(unprotect(folder, R"("weaken":true)").body.contains("Delete the workflow"));
    }

    void protectKeepsManualEditsWhenItAddsKey()
    {
        const QString folder = u"hr/prod/"_s;
        VERIFY_STATUS(protectAnyway(folder, R"("approvals":2)"), 200);
        VERIFY_STATUS(setKeys(u"hr/prod"_s, {u"A"_s}), 200);
        VERIFY_STATUS(protectAnyway(folder, R"("plain_keys":["B"])"), 200);
        QCOMPARE(keysOf(u"hr/prod"_s), (QStringList{u"A"_s, u"B"_s}));
        QVERIFY(unprotect(folder, R"("weaken":true)").body.contains("was changed manually"));
    }

    void protectRefusesToAddKeysToSharedWorkflow()
    {
        const QString folder = u"pay/prod/"_s;
        VERIFY_STATUS(protectAnyway(folder, R"("approvals":2)"), 200);
        m_shop->create(u"/policies"_s, {{u"name"_s, u"other"_s},
                                        {u"workflow_id"_s, pathOf(u"pay/prod"_s).section(u'/', -1)},
                                        {u"selector"_s, parsed(R"("secret_ref_prefix":"other/")")},
                                        {u"enabled"_s, false}});
        const Reply shared = protectAnyway(folder, R"("plain_keys":["A"])");
        VERIFY_STATUS(shared, 409);
        QVERIFY2(shared.body.contains("shared with the rule “other”"), shared.body.constData());
        QCOMPARE(keysOf(u"pay/prod"_s), QStringList());

        const Reply joined = protectAnyway(
            u"web/prod/"_s, R"("plain_keys":["A"],"production":true,"approvers":[],"approvals":1)");
        VERIFY_STATUS(joined, 422);
        QVERIFY2(joined.body.contains("share the production rule"), joined.body.constData());
    }

private:
    QString pathOf(const QString &workflow)
    {
        return u"/workflows/"_s +
               m_shop->value("SELECT id FROM workflow_definitions WHERE name = '" +
                             workflow.toUtf8() + "'");
    }

    QStringList keysOf(const QString &workflow)
    {
        return test::textsOf(m_shop->read(pathOf(workflow))[u"plain_keys"]);
    }

    QJsonObject withKeys(const QString &workflow, const QStringList &keys)
    {
        QJsonObject body = m_shop->read(pathOf(workflow)).toObject();
        body.insert(u"plain_keys"_s, QJsonArray::fromStringList(keys));
        return body;
    }

    Reply setKeys(const QString &workflow, const QStringList &keys)
    {
        return m_shop->call("PUT", u"/api/v1"_s + pathOf(workflow), u"admin"_s,
                            QJsonDocument(withKeys(workflow, keys)).toJson(),
                            {{"Prefer", "return=representation"}});
    }

    Reply protectAnyway(const QString &folder, const QByteArray &members)
    {
        return m_shop->protect(R"("anyway":true,"weaken":true,)" + members, folder);
    }

    Reply unprotect(const QString &folder, const QByteArray &members)
    {
        QJsonObject body = parsed(members);
        body.insert(u"folder"_s, folder);
        return m_shop->send("POST", u"/protections/remove"_s, body);
    }

    static inline const QString standard = u"standard"_s;
    std::unique_ptr<Shop> m_shop;
};

QTEST_GUILESS_MAIN(TestPlainKeyLists)
#include "tst_plain_key_lists.moc"
