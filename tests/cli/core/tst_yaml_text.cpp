#include "cli/core/yaml_text.h"
#include "shared/codec/yaml_reader.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::cli;

class TestYamlText : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void valuesRoundTripThroughYaml()
    {
        QJsonObject object{{u"empty"_s, QJsonArray{}}, {u"none"_s, QJsonObject{}}};
        int number = 0;
        for (const QString &text : {u""_s,
                                    u"true"_s,
                                    u"No"_s,
                                    u"null"_s,
                                    u"~"_s,
                                    u"12"_s,
                                    u"1.5"_s,
                                    u"0x1f"_s,
                                    u"2026-01-01"_s,
                                    u"a: b"_s,
                                    u"# no comment"_s,
                                    u"- x"_s,
                                    u"*x"_s,
                                    u"&x"_s,
                                    u"!t"_s,
                                    u"a\nb"_s,
                                    u"tab\there"_s,
                                    u"\"quoted\" 'too'"_s,
                                    u"支払い 🔑"_s,
                                    u" padded "_s,
                                    u"app/db"_s,
                                    u"email:ops@example.org"_s,
                                    u"{x}"_s,
                                    u"back\\slash"_s})
            object.insert(u"text%1"_s.arg(number++), text);
        object.insert(u"list"_s, QJsonArray{1, true, QJsonValue::Null, QJsonObject{{u"a"_s, 1}}});
        const QByteArray yaml = yamlFrom(object);
        const auto again = sb::codec::readYaml(yaml, sb::codec::YamlReading::Typed);
        QVERIFY2(again, yaml.constData());
        QCOMPARE(again->value.toObject(), object);
    }
};

QTEST_GUILESS_MAIN(TestYamlText)
#include "tst_yaml_text.moc"
