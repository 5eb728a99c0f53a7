#include "tests/web/set_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace sb::test {

void SetFixture::start()
{
    m_fixture = std::make_unique<WebFixture>();
    broker().addUser(u"carla"_s, {u"approver"_s});
    m_person = std::make_unique<Visitor>();
}

void SetFixture::reset()
{
    broker().sql("UPDATE workflow_definitions SET min_approvers = 1, fresh_login_seconds = 0, "
                 "emergency_role_id = NULL, max_access_seconds = 0");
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
