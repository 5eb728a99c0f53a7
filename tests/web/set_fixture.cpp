#include "tests/web/set_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace sb::test {

void SetFixture::start()
{
    m_fixture = std::make_unique<WebFixture>();
    broker().addUser(u"carla"_s, {u"approver"_s});
    // The form leaves it to the server to find the environment.
    for (const QString &name : {u"prod"_s, u"staging"_s}) {
        const QString id =
            broker().value("SELECT id FROM environments WHERE name = '" + name.toUtf8() + "'");
        const Reply reply =
            broker().call("PUT", u"/api/v1/environments/%1/targets"_s.arg(id), u"admin"_s,
                          R"({"targets":[{"provider_type":"file","secret_ref_prefix":"shop/)" +
                              name.toUtf8() + R"(/"}]})");
        QVERIFY2(reply.status < 300, reply.body.constData());
    }
    m_person = std::make_unique<Visitor>();
}

void SetFixture::reset()
{
    broker().sql("UPDATE workflow_definitions SET min_approvers = 1, fresh_login_seconds = 0, "
                 "emergency_role_id = NULL");
    m_fixture->withdrawAll();
}

void SetFixture::stop()
{
    m_person.reset();
    m_fixture.reset();
}

Visitor &SetFixture::visit(const QString &path, const QString &name)
{
    m_person->signIn(m_fixture->directUrl + path, name);
    m_person->browser.evaluate(uR"(
        const real = fetch;
        window.posts = [];
        window.fetch = async (url, options) => {
            const verb = url.pathname.split('/').pop();
            if (options.method === 'POST' && verb !== 'preview') posts.push(verb);
            return await window.intercept?.(verb, options.body ?? '') ?? real(url, options);
        };)"_s);
    return *m_person;
}

QStringList SetFixture::addSecrets(const QString &prefix, int count)
{
    QStringList refs;
    for (int number = 1; number <= count; ++number)
        refs.append(prefix + QString::number(number));
    m_fixture->addSecrets(refs);
    return refs;
}

} // namespace sb::test
