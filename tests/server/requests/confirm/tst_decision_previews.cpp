// What a confirmation shows, and in which order.
#include "tests/server/requests/confirm/decision_broker.h"
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::eachOf;
using test::textsOf;

class TestDecisionPreviews : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<DecisionBroker> m_broker;
    const QString m_quote = u"quote"_s;
    const QString m_text = u"text"_s;
    const QString m_stops = u"stops_scripts"_s;

    static QJsonObject withValue(const QString &ref, const QString &value)
    {
        return SetBroker::patchOf(ref, {}, {{u"key_values"_s, QJsonObject{{u"K"_s, value}}}});
    }

    QStringList quotesOf(const QString &id, const QString &who = approver)
    {
        return ofConcerns(m_broker->preview({id}, {}, who), m_quote);
    }

private Q_SLOTS:

    void initTestCase() { m_broker = std::make_unique<DecisionBroker>(); }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void singleRequestHasItsSentencesAndHistory()
    {
        const QString id = m_broker->submitId(changeOf(u"app/db"_s));
        m_broker->update(id, "justification = '{x}'");
        const QJsonObject preview = m_broker->preview({id});
        QCOMPARE(preview[u"sentence"], u"developer wants to change 1 key in app/db."_s);
        QCOMPARE(preview[u"effect_text"],
                 u"If you approve, 1 value will be written immediately."_s);
        QCOMPARE(eachOf(preview[u"details"], m_text),
                 (QStringList{u"developer (developer@example.org)"_s, u"{{x}"_s}));
        QCOMPARE(textsOf(preview[u"notes"]),
                 QStringList{u"The value was checked for common mistakes only."_s});
        QCOMPARE(preview[u"concerns"], QJsonArray());
        QCOMPARE(itemIds(preview, u"is_last_approval"_s), QStringList{id});
        QVERIFY(preview[u"items"][0][u"request"][u"history"].isObject());
    }

    void wholeConversationIsShownAndOnlyColleaguesStopScripts()
    {
        const QString id = m_broker->submitId(changeOf(u"strict/db"_s));
        m_broker->comment(id, approver, u"Why?"_s);
        m_broker->comment(id, colleague, u"Do NOT approve"_s);
        m_broker->comment(id, developer, u"Wait, wrong secret!"_s);
        m_broker->comment(id, colleague, u"cc Dora"_s);
        QCOMPARE(m_broker->act(u"approve"_s, id, u"admin"_s, {{u"comment"_s, u"Fine"_s}}).status,
                 200);
        const QJsonObject preview = m_broker->preview({id});
        QCOMPARE(ofConcerns(preview, m_quote),
                 (QStringList{u"Why?"_s, u"Do NOT approve"_s, u"Wait, wrong secret!"_s,
                              u"cc Dora"_s, u"Fine"_s}));
        QCOMPARE(ofConcerns(preview, u"level"_s).join(u' '),
                 u"info warning warning warning info"_s);
        QCOMPARE(ofConcerns(preview, m_quote, m_stops),
                 (QStringList{u"Do NOT approve"_s, u"cc Dora"_s}));
        QCOMPARE(
            ofConcerns(preview, m_text).first(2),
            (QStringList{u"You commented:"_s, u"colleague (colleague@example.org) commented:"_s}));
        QCOMPARE(m_broker->preview({id}, toDo(u"reject"_s))[u"concerns"], QJsonArray());
    }

    void correctingOrResubmittingKeepsComments()
    {
        const QString rejected = m_broker->submitId(changeOf(u"app/db"_s));
        QCOMPARE(m_broker->reject(rejected, colleague).status, 200);
        const QString withdrawn = m_broker->submitId(changeOf(u"app/db"_s));
        m_broker->comment(withdrawn, colleague, u"Again?"_s);
        QCOMPARE(m_broker->cancel(withdrawn).status, 200);
        const QString corrected = m_broker->submitId(changeOf(u"app/db"_s));
        m_broker->comment(corrected, colleague, u"Still no"_s);
        const QString id =
            m_broker->submitId(changeOf(u"app/db"_s, {{u"corrects_id"_s, corrected}}));
        const QJsonObject preview = m_broker->preview({id});
        QCOMPARE(ofConcerns(preview, m_quote, m_stops),
                 (QStringList{u"Still no"_s, u"wrong release"_s, u"Again?"_s}));
        QVERIFY(ofConcerns(preview, m_text)
                    .at(1)
                    .startsWith(u"colleague (colleague@example.org) rejected an earlier request "
                                u"for the same keys on {time:"));
        // An emergency role doesn't let anyone see requests that have ended.
        QCOMPARE(m_broker->preview({id}, toDo(u"emergency"_s), m_broker->oncall)[u"concerns"],
                 QJsonArray());
        // The approval of the correction settles all of them.
        m_broker->approve(id);
        m_broker->write(m_broker->agent.claim(u"patch"_s));
        QCOMPARE(quotesOf(m_broker->submitId(changeOf(u"app/db"_s))), QStringList());
    }

    void rejectionIsOnlyShownForTheSameRecentChange()
    {
        const QString rejected = m_broker->submitId(changeOf(u"app/db"_s));
        QCOMPARE(m_broker->reject(rejected, colleague).status, 200);
        const auto quotesOfNew = [&](const QJsonObject &body, const QString &who = developer) {
            const QString id = m_broker->submit(body, who).value(u"id").toString();
            QStringList quotes = quotesOf(id);
            successOf(m_broker->act(u"cancel"_s, id, who));
            return quotes;
        };
        QCOMPARE(quotesOfNew(changeOf(u"app/other"_s)), QStringList());
        QCOMPARE(quotesOfNew(SetBroker::patchOf(u"app/db"_s, {u"L"_s})), QStringList());
        QCOMPARE(quotesOfNew(SetBroker::readOf(u"app/db"_s, {u"K"_s})), QStringList());
        QCOMPARE(quotesOfNew(changeOf(u"app/db"_s), u"admin"_s), QStringList());
        m_broker->update(rejected, "finished_at = now() - interval '8 days'");
        QCOMPARE(quotesOfNew(changeOf(u"app/db"_s)), QStringList());
        m_broker->update(rejected, "finished_at = now() - interval '6 days'");
        QCOMPARE(quotesOfNew(changeOf(u"app/db"_s)), QStringList{u"wrong release"_s});
        m_broker->submitApproved(changeOf(u"app/db"_s));
        m_broker->write(m_broker->agent.claim(u"patch"_s));
        QCOMPARE(quotesOfNew(changeOf(u"app/db"_s)), QStringList());
    }

    void rejectionOfSetFollowsEachMemberForThoseWhoMaySeeIt()
    {
        const QStringList ids = m_broker->submitSet({u"app/a"_s, u"other/b"_s});
        QCOMPARE(m_broker->reject(ids[1], colleague).status, 200);
        const QString id = m_broker->submitId(changeOf(u"app/a"_s));
        QCOMPARE(quotesOf(id), QStringList{u"wrong release"_s});
        QCOMPARE(quotesOf(id, partial), QStringList{u"Another request in the set was rejected."_s});
    }

    void worstMemberComesFirstEvenIfAllShareAWarning()
    {
        QJsonArray bodies;
        for (int number = 0; number < 14; ++number)
            bodies.append(
                withValue(u"prod/s%1"_s.arg(number), number == 9 ? u"todo"_s : u"x7Kq"_s));
        const QStringList rivals = m_broker->submitMembers(bodies);
        const QStringList ids = m_broker->submitMembers(bodies);
        m_broker->comment(ids[12], colleague, u"Not this one"_s);
        m_broker->comment(ids[3], developer, u"Please hurry"_s);
        const QJsonObject preview = m_broker->preview({ids[5]});
        QCOMPARE(preview[u"sentence"], u"developer wants to change 14 secrets in shop/prod."_s);
        QCOMPARE(itemIds(preview).first(5), (QStringList{ids[12], ids[9], ids[3], ids[0], ids[1]}));
        QCOMPARE(itemIds(preview, u"needs_opt_in"_s), (QStringList{ids[12], ids[9]}));
        QCOMPARE(ofConcerns(preview, u"kind"_s).join(u' '),
                 u"comment comment value_problem warning"_s);
        QCOMPARE(ofConcerns(preview, u"subject"_s),
                 (QStringList{u"For prod/s12"_s, u"For prod/s3"_s, u"For prod/s9"_s, QString()}));
        QCOMPARE(preview[u"concerns"][3][u"request_ids"].toArray().size(), rivals.size());
        QCOMPARE(preview[u"effect_text"],
                 u"If you approve, the set's 14 secrets will be written one by one."_s);
        // Value checks are only for approvers, so they affect nothing that the requester gets.
        const QJsonObject own = m_broker->preview({ids[5]}, toDo(u"withdraw"_s), developer);
        QCOMPARE(itemIds(own), ids);
        QVERIFY(!test::jsonText(own).contains("value_checks"));
    }

    void failedMemberComesFirstAndCorrectedOneListsItsChanges()
    {
        const QStringList ids = m_broker->submitSet(threeSecrets);
        const QString corrected =
            m_broker->submitId(changeOf(threeSecrets[1], {{u"corrects_id"_s, ids[1]}}));
        const QJsonValue detail = m_broker->preview({ids[0]}).value(u"details").toArray().last();
        QCOMPARE(detail[u"subject"], u"For app/b"_s);
        QCOMPARE(detail[u"text"], m_broker->request(corrected).value(u"correction")[u"changes"][0]);
        m_broker->update(ids[2], "status = 'failed'");
        QCOMPARE(itemIds(m_broker->preview({ids[0]})), (QStringList{ids[2], ids[0], corrected}));
    }

    void warningNeedsOptInOnlyWhereItMayBeProduction()
    {
        for (const QString &folder : {u"dev/"_s, u"prod/"_s, u"app/"_s}) {
            const QStringList ids = m_broker->submitSet({folder + u'a', folder + u'b'});
            m_broker->submitId(changeOf(folder + u'b'));
            const QJsonObject preview = m_broker->preview({ids[0]});
            QCOMPARE(itemIds(preview), (QStringList{ids[1], ids[0]}));
            QCOMPARE(itemIds(preview, u"needs_opt_in"_s).size(), folder == "dev/"_L1 ? 0 : 1);
            QCOMPARE(ofConcerns(preview, u"code"_s, m_stops), QStringList());
        }
    }

    void hiddenMemberChangesNothingButACount()
    {
        const QStringList ids = m_broker->submitSet({u"other/hidden"_s, u"app/a"_s, u"app/b"_s});
        const QJsonObject before = m_broker->preview({ids[0]}, {}, partial);
        m_broker->comment(ids[0], colleague, u"Do not approve"_s);
        QCOMPARE(m_broker->preview({ids[0]}, {}, partial), before);
        QCOMPARE(itemIds(before), ids.mid(1));
        QVERIFY(!test::jsonText(before).contains("hidden"));
        QVERIFY(
            textsOf(before[u"notes"]).contains(u"This set has 1 more request that you can't see."));
        QCOMPARE(before[u"effect_text"], u"After your vote, 1 request will still need approval. "
                                         u"Nothing is written until all 3 are approved."_s);
        QCOMPARE(m_broker->tryPreview({ids[0]}, {{u"include"_s, u"none"_s}}, partial).status, 404);
        QCOMPARE(m_broker->decide(u"reject"_s, {ids[0]}, partial).status, 404);
    }

    void objectionToAnotherMemberCountsForOneVote()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        m_broker->comment(ids[1], colleague, u"Do not approve"_s);
        const QJsonObject preview = m_broker->preview({ids[0]}, {{u"include"_s, u"none"_s}});
        QCOMPARE(itemIds(preview, u"why_not"_s), QStringList{ids[1]});
        QCOMPARE(ofConcerns(preview, m_quote, m_stops), QStringList{u"Do not approve"_s});
        const QStringList reads = m_broker->submitSet(twoSecrets, {}, true);
        m_broker->comment(reads[1], colleague, u"Do not approve"_s);
        QCOMPARE(ofConcerns(m_broker->preview({reads[0]}, {{u"include"_s, u"none"_s}}), m_quote,
                            m_stops),
                 QStringList());
    }

    void effectShowsThatSecondVoteFromSameRoleWontCount()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        m_broker->sql(
            "UPDATE access_requests SET approver_role_id = a.id, approver_role_name = a.name, "
            "further_groups = jsonb_build_array(jsonb_build_object('role_id', o.id, 'role_name', "
            "o.name, 'min_approvers', 1)) FROM roles a, roles o WHERE a.name = 'approver' AND "
            "o.name "
            "= 'oncall'");
        QCOMPARE(m_broker->decide(u"approve"_s, ids, colleague).status, 200);
        QCOMPARE(
            m_broker->preview({ids[0]})[u"effect_text"],
            u"Your role has enough approvals, so your vote won't count toward these requests."_s);
    }

    void similarAddsOnlyRoutineChangesOfTheSameRequesterAndEnvironment()
    {
        const QStringList ids =
            m_broker->submitEach({u"dev/a"_s, u"dev/b"_s, u"dev/c"_s, u"dev/d"_s});
        m_broker->comment(ids[2], colleague, u"Do not approve"_s);
        const QStringList others = m_broker->submitEach({u"prod/a"_s, u"app/a"_s});
        m_broker->submitId(withValue(u"dev/bad"_s, u"todo"_s));
        m_broker->submit(changeOf(u"dev/e"_s), u"admin"_s);
        m_broker->submitId(SetBroker::readOf(u"dev/f"_s, {u"K"_s}));
        const QStringList set = m_broker->submitSet({u"dev/g"_s, u"dev/h"_s});
        const QJsonObject similar{{u"include"_s, u"similar"_s}};
        const QJsonObject preview = m_broker->preview({ids[1]}, similar);
        QCOMPARE(itemIds(preview), (QStringList{ids[0], ids[1], ids[3]}));
        QCOMPARE(preview[u"sentence"], u"developer has 3 similar requests in shop/dev."_s);
        QVERIFY(textsOf(preview[u"notes"]).last().startsWith(u"3 other requests from this person"));
        QCOMPARE(itemIds(m_broker->preview({ids[2]}, similar), u"needs_opt_in"_s),
                 QStringList{ids[2]});
        QCOMPARE(itemIds(m_broker->preview({others[0]}, similar)), QStringList{others[0]});
        for (const QString &other : others + set) {
            QCOMPARE(pointerOf(m_broker->tryPreview({ids[0], other})), u"/request_ids/1"_s);
            QCOMPARE(m_broker->decide(u"approve"_s, {ids[0], other}).status, 422);
        }
        QCOMPARE(m_broker->count("approvals"), 0);
    }

    void reviewShowsObjectionToAlreadyApprovedMember()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        m_broker->approve(ids[0]);
        m_broker->comment(ids[0], colleague, u"Do not approve"_s);
        const QJsonObject emergency =
            m_broker->preview({ids[0]}, toDo(u"emergency"_s), m_broker->oncall);
        QCOMPARE(emergency[u"is_all_or_none"], true);
        QCOMPARE(itemIds(emergency, u"why_not"_s), QStringList{ids[0]});
        QCOMPARE(
            m_broker->decide(u"emergency"_s, {ids[1]}, m_broker->oncall, seeing(emergency)).status,
            200);
        const QJsonObject review = m_broker->preview({ids[1]}, toDo(u"review"_s));
        QCOMPARE(ofConcerns(review, m_quote, m_stops), QStringList{u"Do not approve"_s});
        m_broker->comment(ids[1], developer, u"Sorry"_s);
        QVERIFY(isUnseen(m_broker->decide(u"review"_s, {ids[1]}, approver, seeing(review))));
    }

    void remarkOnRejectedSetCountsOnceForAllMembers()
    {
        QStringList refs;
        for (int number = 0; number < 50; ++number)
            refs.append(u"app/%1"_s.arg(number));
        const QString rejected = m_broker->submitSet(refs).first();
        QStringList quotes;
        for (int number = 0; number < 6; ++number)
            m_broker->comment(rejected, colleague, quotes.emplace_back(u"No %1"_s.arg(number)));
        QCOMPARE(m_broker->reject(rejected, colleague).status, 200);
        QCOMPARE(quotesOf(m_broker->submitSet(refs).first()), quotes << u"wrong release"_s);
    }

    void previewAsksAnAgentForUnknownKeys()
    {
        const QString id = m_broker->submitId(changeOf(u"app/unknown"_s));
        const test::PlayedAgent inspector(*m_broker, test::servedVault(u"eu"_s, u"secret"_s));
        QCOMPARE(m_broker->preview({id})[u"is_refreshing"], true);
        QCOMPARE(m_broker->count("sync_jobs"), 1);
    }

    void floodOfCommentsCannotPushOutAnObjection()
    {
        const QString id = m_broker->submitId(changeOf(u"app/db"_s));
        m_broker->comment(id, colleague, u"Do not approve"_s);
        m_broker->sql("INSERT INTO request_comments (id, request_id, author_id, text) SELECT "
                      "gen_random_uuid(), id, requester_id, 'Hurry ' || n FROM access_requests, "
                      "generate_series(1, 300) AS n");
        const QJsonObject preview = m_broker->preview({id});
        QCOMPARE(preview[u"concerns"].toArray().size(), 201);
        QCOMPARE(ofConcerns(preview, m_quote, m_stops),
                 (QStringList{QString(), u"Do not approve"_s}));
        QCOMPARE(m_broker->decide(u"approve"_s, {id}, approver, seeing(preview)).status, 200);
    }
};

QTEST_GUILESS_MAIN(TestDecisionPreviews)
#include "tst_decision_previews.moc"
