#include "tests/console/support/sample_sets.h"

#include "console/widgets/text_block.h"
#include "tests/console/support/console_fixture.h"
#include "tests/console/support/settle.h"

#include <QDir>
#include <QJsonDocument>

namespace sb::test {

using namespace Qt::StringLiterals;

SampleShop::SampleShop(BrokerFixture &broker) : vault(broker), m_broker(broker)
{
    broker.sql(R"(INSERT INTO projects (name) VALUES ('shop');
        INSERT INTO environments (project_id, name, type) SELECT id, 'staging', 'staging' FROM projects;
        INSERT INTO environments (project_id, name, type) SELECT id, 'prod', 'prod' FROM projects;
        INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
        SELECT id, 'vault', 'shop/' || name || '/' FROM environments;
        UPDATE workflow_definitions SET max_access_seconds = 28800,
            emergency_role_id = (SELECT id FROM roles WHERE name = 'approver'))");
    for (const QString &name : {u"carla"_s, u"sam"_s})
        broker.addUser(name, {u"approver"_s});
}

QStringList SampleShop::addSecrets(const QString &prefix, int count)
{
    QStringList refs;
    for (int number = 0; number < count; ++number)
        vault.write(refs.emplace_back(prefix + QString::number(number)), {u"PASSWORD"_s});
    vault.discover();
    return refs;
}

QString SampleShop::submit(const QString &ref, const QString &value, QJsonObject members)
{
    if (!members.contains(u"key_values"))
        members.insert(u"key_values"_s, QJsonObject{{u"PASSWORD"_s, value}});
    return vault.submit(ref, QJsonDocument(members).toJson());
}

QStringList SampleShop::submitSet(const QStringList &refs, const QMap<int, QString> &values)
{
    std::vector<std::pair<QString, QByteArray>> members;
    for (int at = 0; at < refs.size(); ++at) {
        const QJsonObject keys{{u"PASSWORD"_s, values.value(at, u"k8Qz3mVw"_s)}};
        members.emplace_back(refs[at],
                             QJsonDocument(QJsonObject{{u"key_values"_s, keys}}).toJson());
    }
    QStringList ids = vault.submitSet(members);
    // The agent looks up the keys.
    vault.work();
    return ids;
}

void SampleShop::comment(const QString &id, const QString &who, const QString &text)
{
    const Reply reply = m_broker.post(u"/api/v1/requests/%1/comments"_s.arg(id), who,
                                      QJsonDocument(QJsonObject{{u"text"_s, text}}).toJson());
    if (reply.status != 201)
        qFatal("%s cannot comment: %s", qPrintable(who), reply.body.constData());
}

int SampleShop::votesOn(const QString &id) const
{
    return m_broker.count("approvals WHERE request_id = '" + id.toUtf8() + '\'');
}

QPushButton *awaitOffer(QWidget *parent, const QString &name, const QString &text)
{
    auto *button = ConsoleFixture::child<QPushButton>(parent, name);
    if (!ConsoleFixture::waitFor([&] {
            return button->isVisible() && button->isEnabled() &&
                   (text.isEmpty() || button->text() == text);
        }))
        qFatal("%s is not offered. Its text is “%s” in:\n%s", qPrintable(name),
               qPrintable(button->text()), qPrintable(visibleTextOf(parent)));
    return button;
}

QString visibleTextOf(const QWidget *parent)
{
    QStringList texts;
    for (const QWidget *part : parent->findChildren<QWidget *>()) {
        if (!part->isVisible())
            continue;
        if (const auto *block = qobject_cast<const console::TextBlock *>(part))
            texts.append(block->toPlainText());
        else if (const auto *label = qobject_cast<const QLabel *>(part))
            texts.append(label->text());
    }
    texts.removeAll(QString());
    return texts.join(u'\n');
}

void expectText(const QWidget *parent, const QString &text)
{
    QVERIFY2(ConsoleFixture::waitFor([&] { return visibleTextOf(parent).contains(text); }),
             qPrintable(u"“%1” is not in:\n%2"_s.arg(text, visibleTextOf(parent))));
}

void savePicture(QWidget *part, const QString &name)
{
    if (const QString folder = qEnvironmentVariable("SB_TEST_PICTURES"); !folder.isEmpty()) {
        settle();
        QVERIFY(part->window()->grab().save(QDir(folder).filePath(name + u".png"_s)));
    }
}

} // namespace sb::test
