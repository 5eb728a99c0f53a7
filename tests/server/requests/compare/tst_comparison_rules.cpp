// How secrets are paired, and when two values count as the same.
#include "server/requests/compare/comparison_rules.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using api::ValueType;

namespace {

domain::ComparedSecret secretIn(const QString &providerType, const QString &text, ValueType type)
{
    const bool isOneValue = providerType == u"aws-params";
    const QString key = isOneValue ? u"value"_s : u"PORT"_s;
    return {.current = {.place = {.location = {.providerType = providerType,
                                               .effectiveRef = u"shop/port"_s}},
                        .plainKeys = {u"PORT"_s},
                        .keys = QStringList{key},
                        .isOneValue = isOneValue,
                        .values = {{key, api::PlainValue{.text = text, .type = type}}}}};
}

QString rowFor(const domain::ComparedSecret &left, const domain::ComparedSecret &right)
{
    const auto row = domain::comparisonOf({{.left = left, .right = right}}, {}).rows.at(0);
    return u"%1 | %2 | %3"_s.arg(row.left.text, row.right.text, row.outcome.text());
}

} // namespace

class TestComparisonRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void pathsArePairedLikeInCopies_data()
    {
        QTest::addColumn<QString>("left");
        QTest::addColumn<QString>("right");
        QTest::addColumn<QString>("pairs");
        QTest::newRow("sorted") << "b a"
                                << "c b"
                                << "a= b=b =c";
        QTest::newRow("other spelling") << "db/log-level"
                                        << "DB/LOG_LEVEL"
                                        << "db/log-level=DB/LOG_LEVEL";
        QTest::newRow("slashes count") << "api/key"
                                       << "API_KEY"
                                       << "=API_KEY api/key=";
        QTest::newRow("exact spelling wins") << "a-b A_B"
                                             << "a-b"
                                             << "A_B= a-b=a-b";
        QTest::newRow("ambiguous") << "a-b"
                                   << "a.b a_b"
                                   << "a-b= =a.b =a_b";
    }

    void pathsArePairedLikeInCopies()
    {
        QFETCH(const QString, left);
        QFETCH(const QString, right);
        QStringList pairs;
        for (const domain::PathPair &pair : domain::pairPaths(left.split(u' '), right.split(u' ')))
            pairs.append(pair.left.value_or(QString()) + u'=' + pair.right.value_or(QString()));
        QTEST(pairs.join(u' '), "pairs");
    }

    void titlesAreThePartsThatDiffer()
    {
        const auto titles = [](const QString &left, const QString &right) {
            const auto [one, other] = domain::titlesOf(left, right);
            return u"%1 %2"_s.arg(one, other);
        };
        QCOMPARE(titles(u"shop/staging/app"_s, u"shop/prod/app"_s), u"staging prod"_s);
        QCOMPARE(titles(u"eu:/shop/test/"_s, u"eu:/shop/prod/"_s), u"test prod"_s);
        QCOMPARE(titles(u"eu:shop/db"_s, u"us:shop/db"_s), u"eu us"_s);
        QCOMPARE(titles(u"shop/db"_s, u"shop/db2"_s), u"db db2"_s);
        QCOMPARE(titles(u"shop/db"_s, u"team//shop/db"_s), u"shop/db team//shop/db"_s);
    }

    void noteSaysIfOnlyOneSideListsAKey()
    {
        const auto plain = secretIn(u"vault"_s, u"5000"_s, ValueType::Number);
        auto hidden = plain;
        hidden.current.plainKeys.clear();
        hidden.current.values.clear();
        const auto notesOf = [&](const domain::ComparedSecret &right) {
            return domain::comparisonOf({{.left = plain, .right = right}}, {}).notes.join(u' ');
        };
        QVERIFY(notesOf(hidden).contains(u"only plain on one side"));
        QCOMPARE(notesOf(plain), QString());
    }

    void typesOnlyCountIfBothStoresHoldThem()
    {
        const QString port = u"5000"_s;
        const auto number = secretIn(u"vault"_s, port, ValueType::Number);
        QCOMPARE(rowFor(number, number), u"5000 | 5000 | same"_s);
        QCOMPARE(rowFor(number, secretIn(u"vault"_s, port, ValueType::String)),
                 u"5000 (number) | 5000 (string) | different"_s);
        QCOMPARE(rowFor(number, secretIn(u"kubernetes"_s, port, ValueType::String)),
                 u"5000 | 5000 | same"_s);
        QCOMPARE(rowFor(number, secretIn(u"kubernetes"_s, u"5001"_s, ValueType::String)),
                 u"5000 | 5001 | different"_s);
        QCOMPARE(rowFor(secretIn(u"aws-params"_s, port, ValueType::PlainString),
                        secretIn(u"aws-params"_s, port, ValueType::String)),
                 u"5000 | 5000 | same"_s);
    }
};

QTEST_GUILESS_MAIN(TestComparisonRules)
#include "tst_comparison_rules.moc"
