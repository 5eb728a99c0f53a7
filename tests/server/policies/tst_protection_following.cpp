// Protected folders follow changes to the workflow that they override.
#include "tests/server/policies/protected_shop.h"

using namespace sb;
using namespace sb::test::protection;
using test::Reply;

namespace {

const QString folder = u"shop/prod"_s;
const QString subfolder = u"shop/prod/pay"_s;
const QString production = u"production"_s;
const QByteArray ticket = R"("justification_pattern":"OPS-[0-9]+")";

/// A production rule with two approvals from `sre`, which the protected `shop/prod/` overrides.
class ProtectedShop : public Shop
{
public:
    explicit ProtectedShop(const QByteArray &settings = R"("enabled":true)")
    {
        addRule(production,
                R"("min_approvers":2,"approver_role_id":")" + role("sre") + "\"," + settings,
                R"("environment_type":"prod")", 200);
        if (const Reply saved = protect(R"("production":true,"weaken":true)"); saved.status != 200)
            qFatal("protect: %s", saved.body.constData());
    }

    /// Creates the role and returns its ID.
    QByteArray role(const char *name)
    {
        return make(u"/roles"_s, {{u"name"_s, QString::fromLatin1(name)}}).toLatin1();
    }

    QString pathOf(const QString &workflow)
    {
        return u"/workflows/"_s + value("SELECT id FROM workflow_definitions WHERE name = '" +
                                        workflow.toUtf8() + "'");
    }

    QJsonValue setting(const QString &workflow, const char *member)
    {
        return read(pathOf(workflow))[QLatin1StringView(member)];
    }

    /// Returns the workflow with `members` replaced.
    QJsonObject edited(const QString &workflow, const QByteArray &members)
    {
        QJsonObject body = read(pathOf(workflow)).toObject();
        const QJsonObject more = parsed(members);
        for (auto member = more.begin(); member != more.end(); ++member)
            body.insert(member.key(), member.value());
        return body;
    }

    Reply sendPreferring(const QByteArray &preference, const QByteArray &method,
                         const QString &path, const QJsonObject &body)
    {
        return call(method, u"/api/v1"_s + path, u"admin"_s, QJsonDocument(body).toJson(),
                    {{"Prefer", preference}});
    }

    Reply edit(const QString &workflow, const QByteArray &members,
               const QByteArray &preference = "return=representation")
    {
        return sendPreferring(preference, "PUT", pathOf(workflow), edited(workflow, members));
    }

    /// Sends the edit as a series to `route`.
    Reply editIn(const QString &route, const QByteArray &preference, const QByteArray &members)
    {
        const QJsonObject put{{u"method"_s, u"PUT"_s},
                              {u"path"_s, QString(u"/api/v1"_s + pathOf(production))},
                              {u"body"_s, edited(production, members)}};
        return sendPreferring(preference, "POST", route, {{u"calls"_s, QJsonArray{put}}});
    }

    /// Returns the findings, without the ones about too few approvers.
    QString findings()
    {
        QStringList texts;
        for (const QJsonValue &finding : read(u"/policies/lint"_s).toArray()) {
            if (finding[u"code"] != u"quorum_too_large"_s &&
                finding[u"code"] != u"no_emergency_approver"_s)
                texts.append(finding[u"detail"].toString());
        }
        return texts.join(u'\n');
    }
};

QByteArray groups(const QByteArrayList &roles)
{
    QByteArrayList items;
    for (const QByteArray &role : roles)
        items.append(R"({"min_approvers":1,"role_id":")" + role + "\"}");
    return R"("further_groups":[)" + items.join(',') + ']';
}

} // namespace

#define VERIFY_CONTAINS(call, text)                                                                \
    do {                                                                                           \
        const Reply &checkedReply = (call);                                                        \
        QVERIFY2(checkedReply.status == 200 && checkedReply.body.contains(text),                   \
                 checkedReply.body.constData());                                                   \
    } while (false)

class TestProtectionFollowing : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void folderGetsNewRequirementsButKeepsItsApprovers()
    {
        ProtectedShop shop;
        const Reply saved = shop.edit(production, ticket + ',' + groups({shop.role("security")}));
        VERIFY_CONTAINS(saved, "This updates the settings of the protected folder “shop/prod”.");
        QVERIFY(saved.json()[u"effect"][u"rows"][0][u"is_stricter"].toBool());
        QCOMPARE(shop.setting(folder, "needs_text").toString(),
                 u"2 approvals from shop/prod approvers and 1 approval from security"_s);
        QCOMPARE(shop.trySubmit(Shop::readOf(u"shop/prod/db"_s, {u"K"_s})).status, 422);
        QCOMPARE(shop.count("audit_events WHERE action = 'workflow.update'"), 2);
        QCOMPARE(shop.findings(), QString());

        VERIFY_STATUS(shop.edit(production, R"("min_approvers":1,"approver_role_id":")" +
                                                shop.role("leads") + '"'),
                      200);
        QVERIFY(shop.setting(folder, "needs_text")
                    .toString()
                    .startsWith(u"2 approvals from shop/prod approvers"));
    }

    void everyOtherSettingFollows()
    {
        ProtectedShop shop;
        const QByteArray members =
            ticket + R"(,"justification_hint":"A ticket","require_justification":false,
            "remind_after_seconds":600,"wrap_ttl_created_seconds":7000,"request_ttl_seconds":8000,
            "wrap_ttl_approved_seconds":900,"wrap_ttl_claimed_seconds":100,"reveal_ttl_seconds":500,
            "allow_self_approval":true,"fresh_login_seconds":900,"max_access_seconds":3600,
            "notification_channels":["email:ops@example.org"],"emergency_role_id":")" +
            shop.role("on-call") + '"';
        VERIFY_STATUS(shop.edit(production, members), 200);
        QJsonObject own = shop.read(shop.pathOf(folder)).toObject();
        QJsonObject overridden = shop.read(shop.pathOf(production)).toObject();
        for (const QString &member : {u"id"_s, u"name"_s, u"description"_s, u"approver_role_id"_s,
                                      u"created_at"_s, u"updated_at"_s, u"needs_text"_s}) {
            own.remove(member);
            overridden.remove(member);
        }
        QCOMPARE(own, overridden);
    }

    void followingDoesNotCountAsManualEdit()
    {
        ProtectedShop shop;
        VERIFY_STATUS(shop.edit(production, ticket), 200);
        VERIFY_CONTAINS(shop.protect(R"("approvals":1,"weaken":true)"), "Edit the workflow");
        VERIFY_CONTAINS(
            shop.send("POST", u"/protections/remove"_s, {{u"folder"_s, prod}, {u"weaken"_s, true}}),
            "Delete the workflow");
    }

    void settingsEditedInFolderAreKept()
    {
        ProtectedShop shop(R"("notification_channels":["email:old@example.org"])");
        const QByteArray legal = shop.role("legal");
        VERIFY_STATUS(shop.edit(folder, groups({legal}) + R"(,"justification_pattern":"PAY-",
            "notification_channels":["email:old@example.org","email:shop@example.org"])"),
                      200);
        VERIFY_CONTAINS(
            shop.edit(production, ticket + ',' + groups({shop.role("security")}) +
                                      R"(,"justification_hint":"Like OPS-1",
            "fresh_login_seconds":900,"notification_channels":["email:new@example.org"])"),
            "The protected folder “shop/prod” keeps its own settings for ticket pattern.");
        QCOMPARE(shop.setting(folder, "justification_pattern").toString(), u"PAY-"_s);
        QCOMPARE(shop.setting(folder, "justification_hint").toString(), QString());
        QCOMPARE(shop.setting(folder, "fresh_login_seconds").toInt(), 900);
        QCOMPARE(test::eachOf(shop.setting(folder, "further_groups"), u"role_name"_s),
                 (QStringList{u"legal"_s, u"security"_s}));
        QCOMPARE(test::textsOf(shop.setting(folder, "notification_channels")),
                 (QStringList{u"email:shop@example.org"_s, u"email:new@example.org"_s}));
        VERIFY_CONTAINS(
            shop.send("POST", u"/protections/remove"_s, {{u"folder"_s, prod}, {u"weaken"_s, true}}),
            "is kept because it was changed manually");
    }

    void roleThatDoesNotFitIsReported()
    {
        ProtectedShop shop;
        VERIFY_STATUS(shop.edit(folder, groups({shop.role("legal"), shop.role("finance")})), 200);
        const Reply saved = shop.edit(production, groups({shop.role("security")}));
        VERIFY_CONTAINS(saved, "keeps its own settings for additional roles");
        VERIFY_CONTAINS(saved, "Update the workflow “shop/prod” to match.");
    }

    void nestedFolderFollowsEnclosingFolder()
    {
        ProtectedShop shop;
        VERIFY_STATUS(shop.protect(R"("weaken":true)", u"shop/prod/pay/"_s), 200);
        VERIFY_STATUS(shop.protect({}, u"shop/dev/"_s), 200);
        VERIFY_STATUS(shop.edit(folder, R"("fresh_login_seconds":300)"), 200);
        QCOMPARE(shop.setting(subfolder, "fresh_login_seconds").toInt(), 300);

        VERIFY_CONTAINS(shop.edit(production, ticket + R"(,"fresh_login_seconds":900)"),
                        "protected folders “shop/prod” and “shop/prod/pay”");
        QCOMPARE(shop.setting(subfolder, "justification_pattern").toString(), u"OPS-[0-9]+"_s);
        QCOMPARE(shop.setting(subfolder, "fresh_login_seconds").toInt(), 300);
        QCOMPARE(shop.setting(u"shop/dev"_s, "justification_pattern").toString(), QString());

        VERIFY_STATUS(shop.edit(u"standard"_s, R"("remind_after_seconds":600)"), 200);
        QCOMPARE(shop.setting(u"shop/dev"_s, "remind_after_seconds").toInt(), 600);
        QCOMPARE(shop.setting(folder, "remind_after_seconds").toInt(), 0);
    }

    void relaxedSettingShowsAsWeakerInFolder()
    {
        ProtectedShop shop(ticket);
        const auto known = shop.count("audit_events WHERE action = 'protection.weaken'");
        const Reply saved = shop.edit(production, R"("justification_pattern":"")");
        VERIFY_CONTAINS(saved, "2 secrets get WEAKER: shop/prod/ does not require a ticket.");
        QCOMPARE(shop.count("audit_events WHERE action = 'protection.weaken'"), known + 1);
    }

    void folderWithFewerApprovalsDoesNotGetSelfApproval()
    {
        ProtectedShop shop;
        VERIFY_CONTAINS(shop.edit(production, R"("min_approvers":3,"allow_self_approval":true)"),
                        "keeps its own settings for self-approval");
        QCOMPARE(shop.setting(folder, "allow_self_approval"), QJsonValue(false));
    }

    void folderDoesNotGetSelfApprovalFromARuleWithoutApprovals()
    {
        ProtectedShop shop;
        VERIFY_STATUS(shop.edit(production, R"("min_approvers":0,"allow_self_approval":true)"),
                      200);
        QCOMPARE(shop.setting(folder, "allow_self_approval"), QJsonValue(false));
    }

    void relaxingReadRuleDoesNotRelaxChanges()
    {
        ProtectedShop shop;
        shop.addRule(u"reads"_s, R"("min_approvers":1)", R"("type":"read")", 300);
        VERIFY_STATUS(
            shop.edit(u"reads"_s, R"("allow_self_approval":true,"fresh_login_seconds":900)"), 200);
        QCOMPARE(shop.setting(folder, "allow_self_approval"), QJsonValue(false));
        QCOMPARE(shop.setting(folder, "fresh_login_seconds").toInt(), 900);
    }

    void workflowThatOtherRulesShareIsNotEdited()
    {
        ProtectedShop shop;
        shop.create(u"/policies"_s, {{u"name"_s, u"crm"_s},
                                     {u"workflow_id"_s, shop.setting(folder, "id")},
                                     {u"selector"_s, parsed(R"("secret_ref_prefix":"crm/")")}});
        VERIFY_CONTAINS(shop.edit(production, R"("allow_self_approval":true)"),
                        "other rules use its workflow too");
        QCOMPARE(shop.setting(folder, "allow_self_approval"), QJsonValue(false));
    }

    void folderFollowsPolicyToDifferentWorkflow()
    {
        ProtectedShop shop;
        const QString path =
            u"/policies/"_s + shop.value("SELECT id FROM policy_rules WHERE name = 'production'");
        QJsonObject policy = shop.read(path).toObject();
        policy.insert(u"workflow_id"_s,
                      shop.make(u"/workflows"_s, parsed(R"("name":"strict",)" + ticket)));
        VERIFY_CONTAINS(shop.sendPreferring("return=representation", "PUT", path, policy),
                        "protected folder “shop/prod”");
        QCOMPARE(shop.setting(folder, "justification_pattern").toString(), u"OPS-[0-9]+"_s);
    }

    void protectionFollowsWithoutRecordOrAfterRename_data()
    {
        QTest::addColumn<QByteArray>("statement");
        QTest::newRow("from a file") << "DELETE FROM protections"_ba;
        QTest::newRow("renamed")
            << "UPDATE policy_rules SET name = 'other' WHERE name = 'shop/prod'"_ba;
    }

    void protectionFollowsWithoutRecordOrAfterRename()
    {
        QFETCH(QByteArray, statement);
        ProtectedShop shop;
        shop.sql(statement);
        VERIFY_STATUS(shop.edit(production, ticket), 200);
        QCOMPARE(shop.setting(folder, "justification_pattern").toString(), u"OPS-[0-9]+"_s);
    }

    void seriesUpdatesFoldersOnlyIfAsked()
    {
        ProtectedShop shop;
        const QString before = shop.objects();
        VERIFY_CONTAINS(shop.editIn(u"/dry-run"_s, "update-protections", ticket),
                        "2 secrets get stricter: shop/prod/");
        QCOMPARE(shop.objects(), before);
        VERIFY_STATUS(shop.editIn(u"/apply"_s, "lint-once", ticket), 200);
        VERIFY_STATUS(shop.editIn(u"/apply"_s, "update-protections", R"("max_access_seconds":60)"),
                      200);
        QCOMPARE(shop.setting(folder, "justification_pattern").toString(), QString());
        QCOMPARE(shop.setting(folder, "max_access_seconds").toInt(), 60);
    }

    void refusedEditChangesNoFolder()
    {
        ProtectedShop shop;
        const QString before = shop.objects();
        VERIFY_STATUS(
            shop.send("PUT", shop.pathOf(production), shop.edited(production, ticket), u"ben"_s),
            403);
        VERIFY_STATUS(shop.edit(production, ticket + R"(,"enabled":false)"), 409);
        QCOMPARE(shop.objects(), before);
    }

    /// The folder's edit is based on an earlier revision, so it must either come first or fail.
    void concurrentEditOfFolderDoesNotUndoFollowedSetting()
    {
        ProtectedShop shop;
        const auto putting = [&](const QString &workflow, const QByteArray &members) {
            const QString path = u"/api/v1"_s + shop.pathOf(workflow);
            return test::Call{.method = "PUT",
                              .path = path,
                              .body = QJsonDocument(shop.edited(workflow, members)).toJson(),
                              .headers = {{"Authorization", "Bearer " + shop.tokenOf(u"admin"_s)},
                                          {"If-Match", shop.get(path, u"admin"_s).header("etag")}}};
        };
        const std::vector<Reply> replies =
            shop.http->sendAll({putting(production, R"("fresh_login_seconds":900)"),
                                putting(folder, R"("remind_after_seconds":600)")});
        VERIFY_STATUS(replies.front(), 204);
        const int status = replies.back().status;
        QVERIFY2(status == 204 || status == 412, QByteArray::number(status).constData());
        QCOMPARE(shop.setting(folder, "fresh_login_seconds").toInt(), 900);
        QCOMPARE(shop.setting(folder, "remind_after_seconds").toInt(), status == 204 ? 600 : 0);
    }

    void lintFindsFoldersThatAlreadyDiffer()
    {
        ProtectedShop shop;
        VERIFY_STATUS(shop.protect({}, u"shop/dev/"_s), 200);
        VERIFY_STATUS(shop.edit(production, ticket, "keep-protections"), 204);
        VERIFY_STATUS(shop.edit(u"standard"_s, R"("notification_channels":["email:a@example.org"])",
                                "keep-protections"),
                      204);
        QCOMPARE(shop.findings(),
                 u"In “shop/prod”, this protected folder overrides the stricter rule “production”, "
                 u"but does not require a ticket. Update the workflow “shop/prod” to match."_s);
        QCOMPARE(
            shop.notes().filter(u"The protected folder"_s),
            QStringList{u"The protected folder “shop/dev” overrides the workflow “standard”, but "
                        u"does not notify the same channels. If that isn't intended, update "
                        u"the workflow “shop/dev” to match."_s});
        VERIFY_STATUS(shop.edit(folder, ticket), 200);
        QCOMPARE(shop.findings(), QString());
    }
};

QTEST_GUILESS_MAIN(TestProtectionFollowing)
#include "tst_protection_following.moc"
