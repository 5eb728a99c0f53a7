// What a trust may ask for, which tokens it accepts, and what approvers read about a run.
#include "server/identity/trusts/pipeline_run.h"
#include "server/identity/trusts/trust_rules.h"
#include "shared/core/wording.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

QJsonObject objectOf(const QByteArray &json)
{
    QJsonParseError error;
    const QJsonDocument document =
        QJsonDocument::fromJson(QByteArray(json).replace('\'', '"'), &error);
    if (error.error != QJsonParseError::NoError)
        qFatal("%s", json.constData());
    return document.object();
}

api::Trust trustWith(const QByteArray &claims)
{
    return {.name = u"deploy"_s, .issuer = u"https://ci.example"_s, .claims = objectOf(claims)};
}

QString faultOf(const api::Trust &trust)
{
    const auto checked = domain::checkTrust(trust);
    return checked ? u"none"_s : core::textOf(checked.error());
}

} // namespace

class TestTrustRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void trustClaimsMustBeValidAndIdentifyThePipeline_data()
    {
        QTest::addColumn<QByteArray>("claims");
        QTest::addColumn<QString>("fault");
        const auto row = [](const char *name, const char *claims, const char *fault) {
            QTest::newRow(name) << QByteArray(claims) << QString::fromUtf8(fault);
        };
        row("an ID", "{'repository_id':['1']}", "none");
        row("two IDs", "{'project_id':['1','2']}", "none");
        row("a star beside an ID", "{'namespace_id':['1'],'sub':['project_path:a/*']}", "none");
        row("CircleCI", "{'oidc.circleci.com/project-id':['p'],'sub':['org/o/project/p/*']}",
            "none");
        row("Bitbucket", "{'repositoryUuid':['{1}']}", "none");
        row("Buildkite", "{'pipeline_id':['1']}", "none");
        row("HCP Terraform", "{'terraform_workspace_id':['ws-1']}", "none");
        row("nothing", "{}", "identify your pipeline");
        row("only a branch", "{'ref':['main']}", "identify your pipeline");
        row("only a name", "{'repository':['acme/shop']}", "identify your pipeline");
        row("a star in the ID", "{'sub':['repo:acme/*']}", "identify your pipeline");
        row("a star in one of its values", "{'sub':['a','*']}", "identify your pipeline");
        row("a star in the middle", "{'sub':['a'],'ref':['a*b']}", "only have * at the end");
        row("an empty value", "{'sub':['']}", "must contain strings");
        row("a number", "{'project_id':[1]}", "must contain strings");
        row("no list", "{'sub':'a'}", "must be a list");
        row("an empty list", "{'sub':[]}", "must be a list");
        row("a control character", "{'sub':['a\\u0000']}", "must contain strings");
        row("no name", "{'sub':['a'],'':['b']}", "contains a name");
        row("an audience", "{'sub':['a'],'aud':['b']}", "always SB_PUBLIC_URL");
    }

    void trustClaimsMustBeValidAndIdentifyThePipeline()
    {
        QFETCH(QByteArray, claims);
        QFETCH(QString, fault);
        const QString found = faultOf(trustWith(claims));
        QVERIFY2(found.contains(fault), qPrintable(found));
    }

    void issuerAndKeysAreChecked()
    {
        api::Trust trust = trustWith("{'sub':['a']}");
        for (const char *issuer : {"http://ci.example", "ci.example", "https://a:b@ci.example",
                                   "https://ci.example?a", "https://", " https://ci.example", ""}) {
            trust.issuer = QString::fromLatin1(issuer);
            const bool isBlankOrPadded = trust.issuer.isEmpty() || trust.issuer.startsWith(u' ');
            QVERIFY2(faultOf(trust).startsWith(isBlankOrPadded ? u"issuer must match"_s
                                                               : u"issuer must be an https URL"_s),
                     issuer);
        }
        trust.issuer = u"kubernetes/serviceaccount"_s;
        trust.keys = objectOf("{'keys':[{'kty':'RSA','n':'a','e':'AQAB'}]}");
        QCOMPARE(faultOf(trust), u"none"_s);
        for (const char *keys : {"{'keys':[]}", "{'kty':'RSA'}", "{'keys':[{'kty':'oct','k':'a'}]}",
                                 "{'keys':[{'kty':'RSA','d':'a'}]}", "{'keys':[1]}",
                                 "{'keys':[{'kty':'RSA','kid':'\\u0000'}]}"}) {
            trust.keys = objectOf(keys);
            QVERIFY2(faultOf(trust).contains(u"only RSA, EC or OKP public keys"), keys);
        }
    }

    void tokenMustMatchEveryClaimOfTrust_data()
    {
        QTest::addColumn<QByteArray>("changes");
        QTest::addColumn<QString>("refusal");
        const auto row = [](const char *name, const char *changes, const char *refusal) {
            QTest::newRow(name) << QByteArray(changes) << QString::fromUtf8(refusal);
        };
        row("right", "{}", "none");
        row("the other value", "{'ref':'tags/v1'}", "none");
        row("a number for a text", "{'project_id':42}", "none");
        row("a truth value", "{'protected':true}", "none");
        row("one of a list", "{'ref':['x','main']}", "none");
        row("the audience in a list", "{'aud':['x','https://sb']}", "none");
        row("the audience with a slash", "{'aud':'https://sb/'}", "none");
        row("the audience in capitals", "{'aud':'HTTPS://SB'}", "none");
        row("the audience with its port", "{'aud':'https://sb:443/'}", "none");
        row("another port", "{'aud':'https://sb:80'}", "“aud” claim is");
        row("another scheme", "{'aud':'http://sb'}", "“aud” claim is");
        row("a longer host", "{'aud':'https://sb.example'}", "“aud” claim is");
        row("another path", "{'aud':'https://sb/a'}", "“aud” claim is “https://sb/a”, but must be");
        row("a list without the audience", "{'aud':['x','y']}", "“aud” claim is “x” and “y”");
        row("an empty list of audiences", "{'aud':[]}", "“aud” claim is missing");
        row("no audience", "{'aud':null}", "“aud” claim is missing");
        row("another issuer", "{'iss':'https://ci.example/'}", "“iss” claim is");
        row("expired", "{'exp':900}", "expired");
        row("no end", "{'exp':null}", "exp or iat claim is missing or invalid");
        row("not yet valid", "{'nbf':1100}", "not valid for another");
        row("a longer ID", "{'project_id':'421'}",
            "“project_id” claim is “421”, but must be “42”.");
        row("a fraction", "{'project_id':42.5}", "“project_id” claim is missing");
        row("another case", "{'ref':'Main'}",
            "“ref” claim is “Main”, but must be “main” or “tags/*”.");
        row("a star in the token", "{'project_id':'*'}", "“project_id” claim is “*”");
        row("a shorter prefix", "{'ref':'tags'}", "“ref” claim is “tags”");
        row("an object", "{'ref':{'main':1}}", "“ref” claim is missing");
    }

    void tokenMustMatchEveryClaimOfTrust()
    {
        QFETCH(QByteArray, changes);
        QFETCH(QString, refusal);
        QJsonObject token =
            objectOf("{'iss':'https://ci.example','aud':'https://sb','iat':1000,'exp':1300,"
                     "'project_id':'42','ref':'main','protected':'true'}");
        const QJsonObject changed = objectOf(changes);
        for (const QString &name : changed.keys())
            token.insert(name, changed[name]);
        const auto found = domain::refusalBy(
            trustWith("{'project_id':['42'],'ref':['main','tags/*'],'protected':['true']}"), token,
            u"https://sb"_s, 1000);
        const QString reason = found ? found->reason : u"none"_s;
        QVERIFY2(reason.contains(refusal), qPrintable(reason));
    }

    void outsiderTriggeredEventsMustBeAllowedExplicitly()
    {
        const auto accepts = [](const QByteArray &claims, const QByteArray &event) {
            const QJsonObject token =
                objectOf("{'iss':'https://ci.example','aud':'https://sb','iat':1000,'exp':1300,"
                         "'repository_id':'1','event_name':'" +
                         event + "'}");
            return !domain::refusalBy(domain::checkTrust(trustWith(claims)).value(), token,
                                      u"https://sb"_s, 1000);
        };
        for (const char *event : {"push", "schedule", "workflow_dispatch", "release"})
            QVERIFY2(accepts("{'repository_id':['1']}", event), event);
        for (const char *event : {"pull_request_target", "workflow_run", "issue_comment", "issues"})
            QVERIFY2(!accepts("{'repository_id':['1']}", event), event);
        const QByteArray naming = "{'repository_id':['1'],'event_name':['workflow_run']}";
        QVERIFY(accepts(naming, "workflow_run"));
        QVERIFY(!accepts(naming, "pull_request_target"));
        for (const char *wide : {"{'repository_id':['1'],'event_name':['pull_request*']}",
                                 "{'repository_id':['1'],'event_name':['workflow_run','*']}"}) {
            QVERIFY2(accepts(wide, "pull_request"), wide);
            QVERIFY2(!accepts(wide, "pull_request_target"), wide);
        }
    }

    void pipelineTextDescribesRunAndWhoStartedIt()
    {
        const auto textOf = [](const QByteArray &token) {
            return domain::pipelineText(domain::pipelineRunOf(trustWith("{}"), objectOf(token)));
        };
        QCOMPARE(textOf("{'sub':'s','project_path':'acme/shop','ref':'main','pipeline_id':'9',"
                        "'user_login':'ada'}"),
                 u"Requested by a pipeline in “acme/shop” on “main”, run “9”, started by “ada”."_s);
        QCOMPARE(textOf("{'repository':'a/b','ref':'refs/heads/main','event_name':'workflow_run',"
                        "'workflow_ref':'a/b/.github/workflows/test.yml@refs/heads/main'}"),
                 u"Requested by a pipeline in “a/b” on “refs/heads/main”, workflow "
                 u"“.github/workflows/test.yml”, event “workflow_run”."_s);
        QCOMPARE(textOf("{'sub':'s','build_branch':'main','build_number':7,'pipeline_id':'p'}"),
                 u"Requested by a pipeline running as “s” on “main”, run “7”."_s);
        QCOMPARE(textOf("{'sub':'system:serviceaccount:shop:deploy'}"),
                 u"Requested by a pipeline running as “system:serviceaccount:shop:deploy”."_s);
        QCOMPARE(textOf("{'ref':'a\\nb\\u0000'}"),
                 u"Requested by a pipeline on “a\uFFFDb\uFFFD”."_s);
        QCOMPARE(domain::pipelineText({}), QString());
    }
};

QTEST_GUILESS_MAIN(TestTrustRules)
#include "tst_trust_rules.moc"
