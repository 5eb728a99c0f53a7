// Sets in the browser: one row, one confirmation, and a page that shows the whole set.
#include "tests/web/played_store.h"
#include "tests/web/set_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

const QString nothingIsGreen = u"all('main .good').every((each) => !each.innerText)"_s;
const QString listedSecrets =
    u"all('.items > li .choice > span > strong').map((each) => each.innerText.split('/').pop()).join()"_s;
const QString selection = u"all('.items input').map((each) => Number(each.checked)).join('')"_s;
const QJsonObject misspelledValue{{u"PASWORD"_s, u"tulip-4711"_s}};

/// A set that changes the secrets `a` and `b` of a store that only reports keys when told to. It
/// has its own requester, because other tests may have used up the developer's lookups.
struct SlowSet
{
    SlowSet(test::BrokerFixture &broker, QString storeName, const QJsonObject &secondValue)
        : name(std::move(storeName)), store(broker, name, {secret(u"a"_s), secret(u"b"_s)})
    {
        broker.addUser(name, {u"developer"_s});
        ids = store.submitSet(name, {{name + u"/a"_s, {{u"PASSWORD"_s, u"tulip-4711"_s}}},
                                     {name + u"/b"_s, secondValue}});
    }

    [[nodiscard]] std::pair<QString, test::PlayedStore::Secret> secret(const QString &leaf) const
    {
        return {name + u'/' + leaf, {.keys = {u"PASSWORD"_s}}};
    }

    QString submit(const QString &leaf, const QJsonObject &values, const QJsonObject &more)
    {
        return store.submit(name, name + u'/' + leaf, values, more);
    }

    /// The name of both the store and the requester.
    QString name;
    test::PlayedStore store;
    QStringList ids;
};

} // namespace

class TestWebSets : public QObject, test::SetFixture
{
    Q_OBJECT

    QString statusesOf(const QStringList &ids)
    {
        QStringList statuses;
        for (const QString &id : ids)
            statuses.append(broker().statusOf(id));
        return statuses.join(u' ');
    }

    int votesOn(const QString &id)
    {
        return broker().count("approvals WHERE request_id = '" + id.toLatin1() + "'");
    }

    QString correct(const QString &id, const QString &ref, const QJsonObject &values = oneValue)
    {
        return m_fixture->submit(u"developer"_s, ref, values, u"OPS-840: release 4.2"_s,
                                 {{u"corrects_id"_s, id}});
    }

    void allowEmergencies()
    {
        broker().sql("UPDATE workflow_definitions SET min_approvers = 2, emergency_role_id = "
                     "(SELECT id FROM roles WHERE name = 'approver')");
    }

private Q_SLOTS:

    void initTestCase() { start(); }

    void init() { reset(); }

    void cleanupTestCase() { stop(); }

    void productionSetTakesOneRowAndOneConfirmation()
    {
        const QStringList refs{u"shop/prod/db-user"_s, u"shop/prod/db-password"_s};
        m_fixture->addSecrets(refs);
        const QStringList ids = m_fixture->submitSet(refs, oneValue);
        test::Visitor &person = visit(u"/"_s);
        person.see(u"Sven Okafor wants to change 2 secrets in shop/prod."_s);
        person.see(u"Waiting 1"_s);
        person.expect(u"all('.row').length === 1 && all('.members li').length === 2"_s);
        person.checkLayout(u"set-2"_s);
        person.press(u"Approve set…"_s);
        person.expect(listedSecrets + u" === 'db-user,db-password'"_s);
        person.expect(u"front.innerText.split('OPS-840').length === 2"_s);
        person.see(u"If you approve, the set's 2 secrets will be written one by one."_s);
        person.checkLayout(u"set-2-confirmation"_s);
        person.press(u"Approve 2 requests"_s);
        person.expect(u"all('.whole-set > .note.good')[0].innerText.includes('2 of 2 secrets')"_s);
        QCOMPARE(person.inputs, 2);
        QCOMPARE(statusesOf(ids), u"executed executed"_s);
        person.press(u"Decided"_s);
        person.expect(u"all('.row').length === 1 && all('.row .tag.good').length === 1"_s);
    }

    void setsDoNotShareARowWithSimilarRequests()
    {
        const QStringList refs = addSecrets(u"shop/staging/mixed-"_s, 6);
        m_fixture->submitSet(refs.first(2), oneValue);
        m_fixture->submitSet(refs.sliced(2, 2), oneValue);
        for (const QString &ref : refs.last(2))
            m_fixture->submit(u"developer"_s, ref, oneValue);
        test::Visitor &person = visit(u"/"_s);
        person.see(u"Waiting 4"_s);
        person.expect(u"all('.row').length === 3"_s);
        person.press(u"Approve 2…"_s);
        person.expect(listedSecrets + u" === 'mixed-5,mixed-6'"_s);
    }

    void flaggedMembersComeFirstAndSharedWarningsAppearOnce()
    {
        const QStringList refs = addSecrets(u"shop/prod/setting-"_s, 50);
        QStringList ids = m_fixture->submitSet(refs, oneValue);
        ids[48] = correct(ids[48], refs[48], {{u"PASSWORD"_s, u"tulip-4711\n"_s}});
        m_fixture->post(ids[20], u"comments"_s, u"carla"_s, {{u"text"_s, u"Not this one"_s}});
        for (const int at : {30, 40})
            m_fixture->submit(u"developer"_s, refs[at], oneValue);
        test::Visitor &person = visit(u"/requests/"_s + ids[0]);
        person.expect(u"all('.members li').length === 50"_s);
        person.expect(u"front.innerText.split('Another open request').length === 2"_s);
        person.see(u"Not this one"_s);
        person.checkLayout(u"set-50"_s);
        person.press(u"Approve set…"_s);
        person.expect(selection + u" === '0000' + '1'.repeat(46)"_s);
        person.expect(u"front.innerText.split('Another open request').length === 2"_s);
        person.see(u"For shop/prod/setting-31 and shop/prod/setting-41"_s);
        person.see(u"ends with a line break"_s);
        person.see(u"Not this one"_s);
        person.checkLayout(u"set-50-confirmation"_s);
        person.press(u"Select the 2 with these warnings"_s);
        person.press(u"Approve 48 requests"_s);
        person.see(u"You approved 48 of the 50 requests."_s);
        person.expect(nothingIsGreen + u" && String(posts) === 'decisions'"_s);
        QCOMPARE(votesOn(ids[20]) + votesOn(ids[48]), 0);
        QCOMPARE(statusesOf(ids).count(u"pending"_s), 50);

        // The confirmation still lists the members that already have the vote.
        person.press(u"Approve set…"_s);
        person.expect(u"all('.items > li').length === 50"_s);
        person.press(refs[20]);
        person.press(refs[48]);
        m_fixture->writeSecret(refs[7], "not JSON");
        person.press(u"Approve 2 requests"_s);
        person.expect(u"all('.whole-set > .note.bad')[0].innerText.includes('49 of 50')"_s);
        person.expect(u"all('.members a')[0].innerText === 'shop/prod/setting-8'"_s);
        person.checkLayout(u"set-50-failed"_s);
    }

    void worstMemberIsOnAPhonesFirstScreen()
    {
        QStringList refs;
        for (int number = 1; number <= 14; ++number)
            refs.append(u"shop/prod/new-%1"_s.arg(number));
        QStringList ids = m_fixture->submitSet(refs, oneValue);
        ids[9] = correct(ids[9], refs[9], {{u"PASSWORD"_s, u"todo"_s}});
        test::Visitor &person = visit(u"/requests/"_s + ids[13]);
        person.setScreen(360, 640);
        const QString isInView =
            uR"(all('%1').some((each) => /new-10.*placeholder/s.test(each.innerText) &&
            each.getBoundingClientRect().top > 0 && each.getBoundingClientRect().bottom < 520))"_s;
        person.expect(isInView.arg(u".members li"_s));
        person.checkLayout(u"set-worst-member"_s);
        // These comments are more serious than a value problem, but apply to every member.
        for (const QString &id : ids)
            m_fixture->post(id, u"comments"_s, u"carla"_s, {{u"text"_s, u"Why?\n"_s.repeated(9)}});
        person.press(u"Approve set…"_s);
        person.expect(isInView.arg(u".worst"_s));
        person.checkLayout(u"set-worst-member-confirmation"_s);
    }

    void memberCorrectedMeanwhileNeedsItsOwnVote()
    {
        const QStringList refs = addSecrets(u"shop/prod/corrected-"_s, 2);
        const QStringList ids = m_fixture->submitSet(refs, oneValue);
        test::Visitor &person = visit(u"/requests/"_s + ids[0]);
        person.press(u"Approve set…"_s);
        person.see(u"Approve 2 requests"_s);
        // While keys are being looked up, the dialog reloads and would notice the correction.
        person.expect(u"!front.querySelector('[aria-busy=true]')"_s);
        const QString correction = correct(ids[0], refs[0]);
        person.press(u"Approve 2 requests"_s);
        person.see(u"The requester has corrected a request."_s);
        person.expect(u"/Correction\\s+For shop.prod.corrected-1/.test(front.innerText)"_s);
        person.expect(u"all('.items input').filter((each) => each.checked).length === 1"_s);
        QCOMPARE(votesOn(correction) + votesOn(ids[1]), 0);
        person.press(refs[0]);
        person.press(u"Approve 2 requests"_s);
        // The link in the email names the replaced request, and still leads to the whole set.
        person.see(u"2 of 2 secrets were written."_s);
        QCOMPARE(statusesOf({correction, ids[1]}), u"executed executed"_s);
    }

    void correctionStaysInItsSet()
    {
        const QStringList refs = addSecrets(u"shop/prod/amended-"_s, 2);
        const QStringList ids = m_fixture->submitSet(refs, oneValue);
        const QString correction = correct(ids[1], refs[1]);
        test::Visitor &person = visit(u"/requests/"_s + correction, u"developer"_s);
        person.press(u"Correct…"_s);
        person.see(u"It stays in the set"_s);
        person.see(u"Change values in shop/prod/amended-2"_s);
        person.miss(u"Read values"_s);
        person.miss(u"Provider and store"_s);
        person.checkLayout(u"set-correction"_s);
        person.type(u"Reason"_s, u"OPS-841"_s);
        person.press(u"Submit correction"_s);
        person.see(u"Withdraw set…"_s);
        QCOMPARE(broker().count("access_requests WHERE justification = 'OPS-841' AND set_size = 2"),
                 1);
    }

    void effectFollowsNewVotesAndTheSelection()
    {
        broker().sql("UPDATE workflow_definitions SET min_approvers = 2");
        const QString writes = u"If you approve, the set's 2 secrets will be written"_s;
        const QStringList refs = addSecrets(u"shop/prod/last-"_s, 2);
        const QStringList ids = m_fixture->submitSet(refs, oneValue);
        test::Visitor &person = visit(u"/requests/"_s + ids[0]);
        person.press(u"Approve set…"_s);
        person.see(u"After your vote, 2 requests will still need approval."_s);
        for (const QString &id : ids)
            m_fixture->post(id, u"approve"_s, u"carla"_s);
        person.press(u"Approve 2 requests"_s);
        person.see(u"The approvals have changed."_s);
        person.see(writes);
        person.checkLayout(u"set-last-approval"_s);
        person.press(refs[1]);
        person.see(u"The requests that you leave out will keep waiting."_s);
        person.miss(writes);
        person.press(refs[0]);
        person.expect(u"all('button:disabled')[0].innerText === 'Nothing selected'"_s);
        person.press(u"Cancel"_s);
        person.see(u"Waiting: 1 request"_s);

        m_fixture->post(ids[0], u"approve"_s, u"admin"_s);
        person.see(u"waiting for the rest"_s);
        person.expect(u"!all('.title')[0].innerText.includes('waiting for its set')"_s);
        person.press(u"Approve set…"_s);
        person.press(u"Approve 1 request"_s);
        person.see(u"2 of 2 secrets were written."_s);
    }

    void secondApproverFromTheSameRoleLearnsThatTheirVoteWontCount()
    {
        broker().sql(R"(INSERT INTO roles (name, permissions) VALUES ('security', '[]');
            UPDATE workflow_definitions SET further_groups = (SELECT jsonb_build_array(jsonb_build_object(
                'role_id', id, 'role_name', name, 'min_approvers', 1)) FROM roles WHERE name = 'security'))");
        const QStringList ids = m_fixture->submitSet(addSecrets(u"shop/prod/role-"_s, 2), oneValue);
        broker().sql("UPDATE workflow_definitions SET further_groups = '[]'");
        for (const QString &id : ids)
            m_fixture->post(id, u"approve"_s, u"carla"_s);
        test::Visitor &person = visit(u"/requests/"_s + ids[0]);
        person.press(u"Approve set…"_s);
        person.see(u"your vote won't count"_s);
    }

    void pageAndDialogShowWhichMembersTheUserApproved()
    {
        broker().sql("UPDATE workflow_definitions SET min_approvers = 2");
        const QStringList ids =
            m_fixture->submitSet(addSecrets(u"shop/prod/partly-"_s, 3), oneValue);
        m_fixture->post(ids[2], u"comments"_s, u"carla"_s, {{u"text"_s, u"Not this one"_s}});
        test::Visitor &person = visit(u"/requests/"_s + ids[0]);
        person.press(u"Approve set…"_s);
        person.press(u"Approve 2 requests"_s);
        person.see(u"You approved 2 of the 3 requests."_s);
        person.expect(u"all('.members li').map((each) => each.innerText.includes('you approved'))"
                      u".join() === 'false,true,true'"_s);
        person.checkLayout(u"set-own-votes"_s);
        person.press(u"Approve set…"_s);
        person.see(u"You already approved 2 requests"_s);
        person.expect(u"all('.items input').filter((each) => "
                      u"getComputedStyle(each).visibility === 'visible').length === 1"_s);
    }

    void newCommentOnApprovedMemberBlocksFinalVote()
    {
        const QStringList refs = addSecrets(u"shop/prod/objected-"_s, 3);
        const QStringList ids = m_fixture->submitSet(refs, oneValue);
        m_fixture->post(ids[2], u"approve"_s, u"admin"_s);
        m_fixture->post(ids[2], u"comments"_s, u"carla"_s, {{u"text"_s, u"Is this right?"_s}});
        test::Visitor &person = visit(u"/requests/"_s + ids[0]);
        person.press(u"Approve set…"_s);
        person.expect(u"front.matches('dialog') && front.innerText.includes('Is this right?')"_s);
        m_fixture->post(ids[2], u"comments"_s, u"carla"_s, {{u"text"_s, u"Do not approve"_s}});
        person.press(u"Approve 2 requests"_s);
        person.see(u"This set has a new comment."_s);
        person.expect(u"/objected-3.*Do not approve/s.test(all('.comment')[1].innerText)"_s);
        person.checkLayout(u"set-objection"_s);
        QCOMPARE(statusesOf(ids), u"pending pending pending"_s);
        person.press(u"Approve 2 requests"_s);
        person.see(u"3 of 3 secrets were written."_s);
    }

    void approverSeesOnlyCountOfMembersOutsideTheirScope()
    {
        const QStringList refs{u"shop/prod/team/a"_s, u"shop/prod/hidden/b"_s};
        m_fixture->addSecrets(refs);
        broker().grant(broker().addUser(u"tim"_s), u"approver"_s,
                       R"({"secret_ref_prefix":"shop/prod/team/"})");
        const QStringList ids = m_fixture->submitSet(refs, oneValue);
        test::Visitor &person = visit(u"/"_s, u"tim"_s);
        person.see(u"1 more secret that you don't have permission to view"_s);
        person.press(u"Approve set…"_s);
        person.see(u"1 other request in this set needs someone else's approval."_s);
        person.miss(u"hidden/b"_s);
        person.press(u"Approve 1 request"_s);
        person.see(u"waiting for the rest"_s);
        QCOMPARE(statusesOf(ids), u"pending pending"_s);
    }

    void setWithFailedWriteIsNeverShownAsSuccess()
    {
        const QStringList refs = addSecrets(u"shop/prod/failing-"_s, 2);
        const QStringList ids = m_fixture->submitSet(refs, oneValue);
        test::Visitor &person = visit(u"/requests/"_s + ids[0]);
        person.press(u"Approve set…"_s);
        person.expect(u"!front.querySelector('[aria-busy=true]') && all('.items > li').length"_s);
        m_fixture->writeSecret(refs[1], "not JSON");
        person.press(u"Approve 2 requests"_s);
        person.expect(u"all('.whole-set > .note.bad')[0].innerText.includes('1 of 2 secrets')"_s);
        QCOMPARE(statusesOf(ids), u"executed failed"_s);
        person.expect(u"all('.members li')[0].querySelector('.fault').innerText"_s);
        person.expect(nothingIsGreen);
        person.checkLayout(u"set-2-failed"_s);
        person.press(u"Account"_s);
        person.expect(u"all('.notice').length === 1 && "
                      u"all('.notice.bad')[0].innerText.startsWith('Set in prod: 1 of 2')"_s);
        visit(u"/?view=mine"_s, u"developer"_s);
        person.expect(u"all('.row')[0].querySelector('.tag.bad').innerText === '1 of 2 written'"_s);
    }

    void memberOfAPartlyWrittenSetShowsTheFailure()
    {
        const QStringList refs = addSecrets(u"shop/prod/half-"_s, 2);
        const QStringList ids = m_fixture->submitSet(refs, oneValue);
        // If the key lookup noticed the broken file, the whole set would fail before any write.
        QTRY_VERIFY(!broker()
                         .get(u"/api/v1/requests/"_s + ids[1], u"carla"_s)
                         .json()[u"key_changes"][u"is_refreshing"]
                         .toBool());
        m_fixture->writeSecret(refs[1], "not JSON");
        for (const QString &id : ids)
            m_fixture->post(id, u"approve"_s, u"carla"_s);
        test::Visitor &person = visit(u"/requests/"_s + ids[0], u"developer"_s);
        person.see(u"1 of 2 secrets was written."_s);
        person.pressKey(u"/"_s);
        person.type({}, refs[0]);
        person.expect(u"all('.row').length === 1 && "
                      u"all('.row .tag.bad')[0].innerText === '1 of 2 written'"_s);
        person.expect(nothingIsGreen);

        // Only the secret that wasn't written can be requested again.
        person.expect(u"!all('button').some((each) => each.innerText.endsWith('again'))"_s);
        person.press(refs[1]);
        person.see(u"Request only shop/prod/half-2 again"_s);
        person.checkLayout(u"set-failed-member"_s);
        person.press(u"Request only shop/prod/half-2 again"_s);
        person.see(u"This request is for one secret only"_s);
    }

    void endAccessDialogOnRepeatRevealMentionsWholeSet()
    {
        broker().sql("UPDATE workflow_definitions SET max_access_seconds = 3600");
        const QStringList refs = addSecrets(u"shop/prod/repeated-"_s, 2);
        const QStringList ids =
            m_fixture->submitSet(refs, QJsonArray(), {{u"access_seconds"_s, 3600}});
        const QString &id = ids[0];
        const QString &other = ids[1];
        for (const QString &each : {id, other})
            m_fixture->post(each, u"approve"_s, u"carla"_s);
        test::Visitor &person = visit(u"/requests/"_s + id, u"developer"_s);
        person.press(u"Reveal PASSWORD in "_s + refs[0]);
        // A repeat reveal isn't a member of the set.
        person.press(u"Reveal again"_s);
        person.see(u"Show original access request"_s);
        person.press(u"End access…"_s);
        person.see(
            u"This ends access to all 2 secrets in the set, except any that you lack permission for."_s);
        m_fixture->post(other, u"cancel"_s, u"developer"_s);
        m_fixture->post(id, u"end-access"_s, u"developer"_s);
    }

    void wholeSetOfReadsIsRevealedWithOneApiCall()
    {
        const QStringList refs = addSecrets(u"shop/prod/read-"_s, 4);
        m_fixture->writeSecret(refs[1], R"({"PASSWORD":"second","HOST":"db"})");
        m_fixture->writeSecret(refs[2], R"({"TOKEN":"third"})");
        const QStringList ids = m_fixture->submitSet(refs, QJsonArray());
        for (const QString &id : ids.first(3))
            m_fixture->post(id, u"approve"_s, u"carla"_s);
        // Any member's page has the values, even if its own request is still pending.
        test::Visitor &person = visit(u"/requests/"_s + ids[3], u"developer"_s);
        person.expect(u"all('.values li').length === 4"_s);
        m_fixture->post(m_fixture->submit(u"developer"_s, refs[0], oneValue), u"approve"_s,
                        u"carla"_s);
        const QString warning = refs[0] + u": The secret was changed or deleted after this read"_s;
        person.see(warning);
        person.press(u"Reveal all"_s);
        for (const QString &row :
             {u"PASSWORD in %1:old"_s.arg(refs[0]), u"PASSWORD in %1:second"_s.arg(refs[1]),
              u"TOKEN in %1:third"_s.arg(refs[2])})
            person.expect(
                u"all('.values li').some((row) => row.firstChild.innerText + ':' + row.querySelector('pre')?.innerText === '%1')"_s
                    .arg(row));
        person.expect(u"posts.join() === 'reveals'"_s);
        person.checkLayout(u"set-values"_s);

        const QTemporaryDir downloads;
        person.saveDownloadsIn(downloads.path());
        person.press(u"Save all as .env…"_s);
        person.see(u"Saved 2 of 4 values. These would have the same name in a .env file"_s);
        person.see(warning);
        QFile file(downloads.filePath(u"values.env"_s));
        QTRY_VERIFY(file.size() > 0);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), "HOST=db\nTOKEN=third\n"_ba);
    }

    void rejectingOrWithdrawingSetTakesOneApiCall()
    {
        const QStringList refs = addSecrets(u"shop/prod/ended-"_s, 3);
        QStringList ids = m_fixture->submitSet(refs, oneValue);
        test::Visitor &person = visit(u"/requests/"_s + ids[1]);
        person.press(u"Reject set…"_s);
        person.type(u"Reason"_s, u"Not during the sale"_s);
        person.checkLayout(u"set-rejection"_s);
        person.press(u"Reject set"_s);
        person.expect(u"all('.members .tag.bad').length === 3 && String(posts) === 'decisions'"_s);
        for (const QString &id : {ids[0], ids[2]}) {
            visit(u"/requests/"_s + id, u"developer"_s);
            person.expect(
                u"/Rejected by Marta.*Reason: Not during the sale/.test(all('.whole-set > .note')[0].innerText)"_s);
        }

        ids = m_fixture->submitSet(refs, oneValue);
        visit(u"/requests/"_s + ids[2], u"developer"_s).press(u"Withdraw set…"_s);
        person.press(u"Withdraw set"_s);
        person.expect(u"front === document.body && String(posts) === 'decisions'"_s);
        QCOMPARE(statusesOf(ids), u"cancelled cancelled cancelled"_s);
    }

    void endingAccessShowsWarningIfSomeAccessRemains()
    {
        const QStringList ids =
            m_fixture->submitSet(addSecrets(u"shop/prod/timed-"_s, 2), QJsonArray());
        const QByteArray members = " WHERE set_id = '" + ids[0].toLatin1() + "'";
        broker().sql("UPDATE workflow_definitions SET max_access_seconds = 3600; "
                     "UPDATE access_requests SET access_seconds = 3600" +
                     members);
        for (const QString &id : ids)
            broker().approve(id);
        QTRY_COMPARE(statusesOf(ids), u"executed executed"_s);
        broker().sql("INSERT INTO request_accesses SELECT id, now(), now() + '1 hour' FROM "
                     "access_requests" +
                     members);
        test::Visitor &person = visit(u"/requests/"_s + ids[0]);
        person.browser.evaluate(uR"(window.intercept = (verb) => verb !== 'end-access' ? undefined :
            Response.json({warnings: ['access_remains'], warning_texts: ['One access remains.']}))"_s);
        person.press(u"End access…"_s);
        person.see(
            u"This ends access to all 2 secrets in the set, except any that you lack permission for."_s);
        person.press(u"End access"_s);
        person.see(u"One access remains."_s);
        person.browser.evaluate(u"window.intercept = undefined"_s);
        person.press(u"End access"_s);
        QTRY_COMPARE(broker().count("running_accesses"), 0);
    }

    void setOfReadsIsDecidedWithOneCall()
    {
        allowEmergencies();
        const QStringList refs = addSecrets(u"shop/prod/read-"_s, 2);
        QStringList ids = m_fixture->submitSet(refs, QJsonArray());
        test::Visitor &person = visit(u"/requests/"_s + ids[0], u"developer"_s);
        person.press(u"Withdraw set…"_s);
        person.press(u"Withdraw 2 requests"_s);
        person.expect(u"front === document.body && String(posts) === 'decisions'"_s);

        ids = m_fixture->submitSet(refs, QJsonArray());
        visit(u"/requests/"_s + ids[0]).press(u"Reject set…"_s);
        person.type(u"Reason"_s, u"Use staging"_s);
        person.press(u"Reject 2 requests"_s);
        person.expect(u"front === document.body"_s);
        QCOMPARE(statusesOf(ids), u"rejected rejected"_s);

        ids = m_fixture->submitSet(refs, QJsonArray());
        visit(u"/requests/"_s + ids[0]).press(u"Emergency…"_s);
        person.type(u"Reason"_s, u"INC-7"_s);
        person.press(u"Approve without votes"_s);
        person.expect(u"front === document.body && String(posts) === 'decisions'"_s);
        QTRY_COMPARE(statusesOf(ids), u"executed executed"_s);
    }

    void emergencyCoversOnlyTheMembersThatWereShown()
    {
        allowEmergencies();
        const QStringList refs = addSecrets(u"shop/prod/urgent-"_s, 2);
        const QStringList ids = m_fixture->submitSet(refs, oneValue);
        test::Visitor &person = visit(u"/requests/"_s + ids[0]);
        person.press(u"Emergency…"_s);
        person.type(u"Reason"_s, u"INC-8: logins fail"_s);
        const QString correction = correct(ids[1], refs[1], {{u"PASSWORD"_s, u"changeme"_s}});
        person.press(u"Approve without votes"_s);
        person.see(u"This set has a new value problem."_s);
        person.see(u"looks like a placeholder"_s);
        person.checkLayout(u"set-emergency"_s);
        QCOMPARE(statusesOf({ids[0], correction}), u"pending pending"_s);
        person.press(u"Approve without votes"_s);
        person.see(u"2 of 2 secrets were written."_s);
        person.expect(u"all('.title .tag')[0].innerText === 'emergency to review'"_s);
        person.expect(u"all('.members .tag.bad').every((tag) => tag.innerText !== 'executed')"_s);
        person.expect(nothingIsGreen);
    }

    void openConfirmationShowsKeysThatAreReportedLater_data()
    {
        QTest::addColumn<QString>("button");
        QTest::newRow("approval") << u"Approve set…"_s;
        QTest::newRow("emergency") << u"Emergency…"_s;
    }

    void openConfirmationShowsKeysThatAreReportedLater()
    {
        QFETCH(const QString, button);
        allowEmergencies();
        SlowSet set(broker(), QString::fromLatin1(QTest::currentDataTag()), misspelledValue);
        test::Visitor &person = visit(u"/requests/"_s + set.ids[0]);
        person.press(button);
        person.expect(u"all('.items[aria-busy=true]').length === 1"_s);
        set.store.work();
        person.see(u"The secret has no key “PASWORD”."_s);
        person.expect(listedSecrets + u" === 'b,a' && !front.querySelector('[aria-busy=true]')"_s);
        m_fixture->post(set.ids[0], u"cancel"_s, set.name);
    }

    void openConfirmationShowsKeysThatAreReportedForACorrection()
    {
        SlowSet set(broker(), u"renamed"_s, oneValue);
        set.store.work();
        test::Visitor &person = visit(u"/requests/"_s + set.ids[0]);
        person.press(u"Approve set…"_s);
        person.see(u"Approve 2 requests"_s);
        // Age the last lookup, so that the correction starts another one.
        broker().sql("UPDATE secrets SET keys_known_at = keys_known_at - interval '1 hour' "
                     "WHERE secret_ref = 'renamed/b';"
                     "UPDATE sync_jobs SET created_at = created_at - interval '1 hour' WHERE "
                     "discover_target = 'secret:" +
                     set.store.idOf(u"renamed/b"_s).toLatin1() + "'");
        set.store.secrets[u"renamed/b"_s] = {.keys = {u"PASSWORDS"_s}, .version = 2};
        set.submit(u"b"_s, oneValue, {{u"corrects_id"_s, set.ids[1]}});
        person.press(u"Approve 2 requests"_s);
        person.see(u"The requester has corrected a request."_s);
        set.store.work();
        person.see(u"The secret has no key “PASSWORD”."_s);
        m_fixture->post(set.ids[0], u"cancel"_s, set.name);
    }

    void emergencyReviewShowsObjectionAndClosesWholeSet()
    {
        broker().sql("INSERT INTO roles (name, permissions) VALUES ('on call', '[]');"
                     "UPDATE workflow_definitions SET emergency_role_id = "
                     "(SELECT id FROM roles WHERE name = 'on call')");
        broker().addUser(u"omar"_s, {u"on call"_s});
        const QStringList ids =
            m_fixture->submitSet(addSecrets(u"shop/prod/outage-"_s, 4), oneValue);
        m_fixture->post(ids[2], u"comments"_s, u"carla"_s, {{u"text"_s, u"Do not approve"_s}});
        test::Visitor &person = visit(u"/requests/"_s + ids[0], u"omar"_s);
        person.press(u"Emergency…"_s);
        person.see(u"An approver must review each request afterwards."_s);
        person.miss(u"notified"_s);
        person.expect(u"all('[name=reason]')[0].getBoundingClientRect().bottom <= "
                      u"all('.fields')[0].getBoundingClientRect().bottom"_s);
        person.checkLayout(u"set-emergency-objection"_s);
        person.type(u"Reason"_s, u"The shop is down"_s);
        person.press(u"Approve without votes"_s);
        person.expect(u"front === document.body"_s);
        person.see(u"There are no requests you can give emergency approval for."_s);

        visit(u"/requests/"_s + ids[0]);
        person.see(
            u"4 of 4 secrets were written. The emergency approval still needs to be reviewed."_s);
        person.expect(u"/outage-3[^]*comment/.test(all('.members li')[0].innerText)"_s);
        person.expect(u"all('.row .tag').some((each) => each.innerText === 'comment')"_s);
        person.press(u"Review only shop/prod/outage-1…"_s);
        person.see(u"This decision leaves the others as they are."_s);
        person.type(u"Comment"_s, u"Needed"_s);
        person.press(u"Close review"_s);
        person.see(u"reviewed the emergency approval"_s);
        person.expect(u"!all('.tag').some((each) => each.innerText === 'emergency')"_s);
        person.checkLayout(u"set-to-review"_s);

        person.press(u"Review set…"_s);
        person.expect(listedSecrets + u" === 'outage-3,outage-2,outage-4,outage-1'"_s);
        person.see(u"Do not approve"_s);
        person.expect(u"front.innerText.split('The shop is down').length === 2"_s);
        person.checkLayout(u"set-review"_s);
        m_fixture->post(ids[1], u"review"_s, u"carla"_s, {{u"comment"_s, u"Fine"_s}});
        person.type(u"Comment"_s, u"Needed"_s);
        person.press(u"Close 3 reviews"_s);
        person.see(u"Nothing was submitted."_s);
        person.press(u"Close 2 reviews"_s);
        person.expect(u"all('.whole-set > .note.good')[0].innerText.endsWith('were written.')"_s);
    }

    void largeSetDoesNotPushOlderRequestsOutOfMine()
    {
        const QString ref = addSecrets(u"shop/prod/older-"_s, 1).front();
        m_fixture->submit(u"developer"_s, ref, oneValue);
        m_fixture->submitSet(addSecrets(u"shop/prod/large-"_s, 50), oneValue);
        test::Visitor &person = visit(u"/?view=mine"_s, u"developer"_s);
        person.expect(
            uR"(/Change 50 secrets[^|]*\|[^|]*older-1/.test(all('.row').map((row) => row.innerText).join('|')))"_s);
    }

    void pendingUndoIsShownInsteadOfOfferingAnother()
    {
        SlowSet set(broker(), u"undone"_s, oneValue);
        for (const QString &id : std::as_const(set.ids))
            broker().approve(id);
        set.store.work();
        test::Visitor &person = visit(u"/requests/"_s + set.ids[0], set.name);
        person.press(u"Undo set…"_s);
        person.type(u"Reason"_s, u"Too early"_s);
        person.press(u"Request undo of 2 secrets"_s);
        person.press(u"Show original change"_s);
        person.see(u"An undo has been requested."_s);
        person.expect(u"!all('button').some((each) => each.innerText.startsWith('Undo'))"_s);
        person.press(u"Show undo request"_s);
        person.press(u"Withdraw set…"_s);
        person.press(u"Withdraw set"_s);
        person.press(u"Show original change"_s);
        person.see(u"Undo set…"_s);
    }

    void actionStartsOnRequestersLineOnAPhone()
    {
        m_fixture->submitSet(addSecrets(u"shop/prod/narrow-"_s, 2), oneValue);
        test::Visitor &person = visit(u"/"_s);
        person.setScreen(391, 800);
        person.press(u"Waiting"_s);
        person.expect(u"all('.set .action')[0].getClientRects()[0].top < "
                      u"all('.set .person')[0].getBoundingClientRect().bottom - 5"_s);
        person.checkLayout(u"set-row"_s);
    }
};

QTEST_GUILESS_MAIN(TestWebSets)
#include "tst_web_sets.moc"
